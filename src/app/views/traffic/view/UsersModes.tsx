import { useEffect, useId } from 'react';
import { useTranslation } from 'react-i18next';
import { create } from 'zustand';
import { servesServices } from '../../../../engine/api/Dataplane.ts';
import { MEASURED } from '../../../../engine/network/latency/measured.ts';
import { responseTime } from '../../../../engine/network/latency/responseTime.ts';
import { switchProxies } from '../../../base/session/actions.ts';
import type { ClusterView } from '../../../base/stores/ClusterView.ts';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import { controlPlaneOutage } from '../../../base/stores/controlPlaneOutage.ts';
import { offeredModes } from '../../../base/stores/proxyModes.ts';
import { useServices } from '../services/useServices.ts';
import { ModeButton } from './ModeToggle.tsx';
import './usersModes.css';

/** The modes that users' requests have passed since the load began. */
const useTried = create<Readonly<Record<string, true>>>(() => ({}));

useCluster.subscribe(({ load }, was) => was.load && !load && useTried.setState({}, true));

/** Returns the mode of the nodes that are on, if they all have the same. */
function commonMode({ components, nodes }: ClusterView): string | undefined {
  const proxies = Object.values(components).filter(
    ({ binary, machine }) => servesServices(binary) && nodes[machine]?.powered,
  );
  const [mode, other] = new Set(proxies.map(({ detail }) => detail).filter(Boolean));
  return other ? undefined : mode;
}

/** The choice of the mode on the map with users. A mode that was tried shows its time per connection. */
export function UsersModes() {
  const { t } = useTranslation('trafficView');
  const group = useId();
  const current = useCluster(commonMode);
  const isDown = useCluster((s) => controlPlaneOutage(s) !== undefined);
  const tried = useTried();
  const { own } = useServices();
  useEffect(() => {
    if (current) useTried.setState({ [current]: true });
  }, [current]);
  return (
    <div className="users-modes flex-row" data-id="users/modes">
      <span id={group} title={t('mode.times')}>
        {t('mode.proxy')}
      </span>
      <fieldset role="radiogroup" aria-labelledby={group} disabled={isDown}>
        {offeredModes().map((mode) => (
          <ModeButton
            key={mode}
            {...{ group, mode }}
            time={tried[mode] && responseTime(MEASURED, mode, own)}
            checked={mode === current}
            offered
            onChoose={() => mode !== current && switchProxies(mode)}
          />
        ))}
      </fieldset>
    </div>
  );
}
