import { useTranslation } from 'react-i18next';
import { Button } from '../../../base/kit/Button.tsx';
import { can, useCan } from '../../../base/stores/permissions.ts';
import { showLeg } from '../../../base/stores/trafficTab.ts';

/** Leads from CoreDNS or the Pod network to its picture in the view Traffic. */
export function LegLink({ leg }: { leg: 'name' | 'network' }) {
  const { t } = useTranslation('kinds');
  if (!useCan('seeTraffic') || !can('request')) return null;
  return (
    <Button data-id={`button/open-${leg}`} onClick={() => showLeg(leg)}>
      {t(`open.${leg}`)}
    </Button>
  );
}
