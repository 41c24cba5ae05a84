import { useTranslation } from 'react-i18next';
import { Button } from '../../base/kit/Button.tsx';
import { handedIn } from '../../base/session/handedIn.ts';
import { useIsOpen } from '../../base/item/itemStore.ts';
import { can } from '../../base/stores/permissions.ts';
import { showTraffic } from '../../base/stores/trafficTab.ts';
import { useView } from '../../base/stores/viewStore.ts';

/** Says where the modes of kube-proxy are, which the name Traffic does not. */
export function ModesLink() {
  const { t } = useTranslation('frame');
  const isOnMap = useView(({ view, inPlace }) => view === 'cluster' && !inPlace);
  if (useIsOpen('lesson') || !isOnMap || !can('request') || handedIn().isBlock) return null;
  return (
    <Button
      look="link"
      className="modes-link"
      data-id="button/modes"
      onClick={() => showTraffic('path')}
    >
      {t('modes')}
    </Button>
  );
}
