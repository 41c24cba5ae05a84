import { useTranslation } from 'react-i18next';
import { placeholder } from './drawn.ts';

/** Renders the placeholder of a panel whose code or data has not arrived. */
export function Loading() {
  const { t } = useTranslation('frame');
  return (
    <output ref={placeholder} className="skeleton" aria-label={t('loading')}>
      <i style={{ width: '40%' }} />
      <i style={{ width: '62%' }} />
      <i style={{ width: '30%' }} />
    </output>
  );
}
