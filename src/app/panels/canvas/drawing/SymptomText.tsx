import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { Symptom } from '../../../../protocol/rows.ts';
import { WaitText } from './WaitText.tsx';

/** Renders a symptom in words, with the time to the next start. */
export function SymptomText({ symptom: { kind, from, until } }: { symptom: Symptom }) {
  const { t } = useTranslation('canvas');
  const wait = useMemo(
    () => ({ what: 'restart', from, until, image: '', bytes: 0 }) as const,
    [from, until],
  );
  return (
    <>
      {t(`symptom.${kind}`)}
      {until > 0 && <WaitText wait={wait} />}
    </>
  );
}
