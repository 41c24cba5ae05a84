import { useTranslation } from 'react-i18next';
import type { Stop } from '../../../../protocol/journey.ts';
import { literals } from '../../../../protocol/markup.ts';
import { RichText } from '../../../base/kit/RichText.tsx';

/** Tells a screen reader where a slide's request has been, and where it stopped. */
export function SpokenStops({ stops }: { readonly stops: readonly Stop[] }) {
  const { t } = useTranslation('request');
  return (
    <ol className="sr" aria-label={t('stops')}>
      {[...stops.entries()].map(([i, { code, params }]) => (
        <li key={i}>
          <RichText text={t(`say.${code}`, literals(params))} />
        </li>
      ))}
    </ol>
  );
}
