import { useTranslation } from 'react-i18next';
import { setDetails, useView } from '../../base/stores/viewStore.ts';
import './detailsSwitch.css';

/** Adds counters, addresses, system Pods and the finer controls to the page. */
export function DetailsSwitch() {
  const { t } = useTranslation('frame');
  const details = useView((s) => s.details);
  return (
    <button
      type="button"
      role="switch"
      className="switch"
      data-id="switch/details"
      aria-checked={details}
      title={t('details.about')}
      onClick={() => setDetails(!details)}
    >
      {t('details')}
      <i />
    </button>
  );
}
