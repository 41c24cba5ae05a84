import { Users } from 'lucide-react';
import type { ComponentProps } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../base/kit/Button.tsx';
import { handedIn } from '../../base/session/handedIn.ts';
import { useCluster } from '../../base/stores/clusterStore.ts';
import type { ClusterView } from '../../base/stores/ClusterView.ts';
import { isSystem } from '../../base/stores/isSystem.ts';
import { useCan } from '../../base/stores/permissions.ts';
import { isOwnService, mayAddExample } from '../../base/stores/trafficExample.ts';
import { useUsers } from '../../base/stores/usersStore.ts';
import './sendRequests.css';

/** Without an address outside of the cluster, a client has to be added, which a task may not allow. */
function hasReceiver(
  { large, objects, pods }: ClusterView,
  mayAdd: boolean,
  isAsked: boolean,
): boolean {
  const services = Object.values(objects).filter(isOwnService);
  if (!mayAdd && !isAsked)
    return services.some(({ detail }) => /^(?:NodePort|LoadBalancer)/.test(detail));
  if (large || services.length > 0) return true;
  return (
    mayAddExample() && (isAsked || [...pods.values()].some(({ namespace }) => !isSystem(namespace)))
  );
}

/** The button that starts users' requests. It is absent while they run, and without an application. */
export function SendRequests(props: Pick<ComponentProps<'button'>, 'className' | 'style'>) {
  const { t } = useTranslation('frame');
  const [maySend, mayAdd] = [useCan('request'), useCan('suggestActions')];
  const isAsked = useUsers((s) => s.strip === 'asked');
  const isOffered = useCluster((s) => maySend && !s.load && hasReceiver(s, mayAdd, isAsked));
  const isStarting = useUsers((s) => s.isStarting);
  if (!isOffered) return null;
  return (
    <Button
      icon={Users}
      className={`send-requests ${props.className ?? ''}`}
      style={props.style}
      data-id="users/send"
      title={t('sendRequests.hint')}
      aria-disabled={isStarting}
      onClick={() => void handedIn().sendRequests()}
    >
      {t('sendRequests')}
    </Button>
  );
}

/** The same button for a place outside of the map. It gives way to the map's own. */
export function SpareSendRequests() {
  return !useUsers((s) => s.isButtonOnMap) && <SendRequests />;
}
