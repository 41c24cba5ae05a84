import { useTranslation } from 'react-i18next';
import { stopLoad } from '../../base/session/actions.ts';
import { useCluster } from '../../base/stores/clusterStore.ts';

/** Stops the load from any view. CSS hides it where the view has its own button. */
export function StopLoad() {
  const { t } = useTranslation('story');
  if (!useCluster((s) => s.load)) return null;
  return (
    <button type="button" className="btn stop-load" data-id="button/stop-load" onClick={stopLoad}>
      {t('stopLoad')}
    </button>
  );
}
