import { use } from 'react';
import { useTranslation } from 'react-i18next';
import { DiagramActivity } from '../diagram/Activity.ts';
import './load.css';

/** A Pod's part of its Service's calls, in place of the mark on its tile. */
export function PodShare({ pod }: { readonly pod: string }) {
  const { t } = useTranslation('appLoad');
  const percent = use(DiagramActivity).shares[pod];
  if (percent === undefined) return null;
  return (
    <b className="load-share" title={t('share', { percent })}>
      {percent}%<small>{t('ofCalls')}</small>
    </b>
  );
}
