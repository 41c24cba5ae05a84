import { useTranslation } from 'react-i18next';
import { Button } from '../../base/kit/Button.tsx';
import { fetchClicked } from '../../base/kit/fetchLate.ts';
import { useCluster } from '../../base/stores/clusterStore.ts';

async function stopLoad(): Promise<void> {
  (await fetchClicked(() => import('../../base/session/actions.ts')))?.stopLoad();
}

/** Stops the load from any view. CSS hides it where the view has its own button. */
export function StopLoad() {
  const { t } = useTranslation('story');
  if (!useCluster((s) => s.load)) return null;
  return (
    <Button className="stop-load" data-id="button/stop-load" onClick={() => void stopLoad()}>
      {t('stopLoad')}
    </Button>
  );
}
