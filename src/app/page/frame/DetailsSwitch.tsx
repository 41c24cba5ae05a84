import { useTranslation } from 'react-i18next';
import { useView } from '../../base/stores/viewStore.ts';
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
      onClick={() => useView.setState({ details: !details })}
    >
      {t('details')}
      <i />
    </button>
  );
}
