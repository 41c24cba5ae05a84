import { useTranslation } from 'react-i18next';
import { Button } from '../../base/kit/Button.tsx';
import { stopLoad } from '../../base/session/actions.ts';
import { useCluster } from '../../base/stores/clusterStore.ts';

/** Stops the load from any view. CSS hides it where the view has its own button. */
export function StopLoad() {
  const { t } = useTranslation('story');
  if (!useCluster((s) => s.load)) return null;
  return (
    <Button className="stop-load" data-id="button/stop-load" onClick={stopLoad}>
      {t('stopLoad')}
    </Button>
  );
}
