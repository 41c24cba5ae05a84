import { POD_NETWORK_FILE } from '../../../engine/api/nodePaths.ts';
import { isOld } from '../../../engine/api/oldNumbers.ts';
import type { ClusterView } from '../../base/stores/ClusterView.ts';

/** What a cluster that is being built needs next. */
export interface NextStep {
  readonly id: 'init' | 'network' | 'join' | 'upgrade';
  readonly line: string;
  /** The machines that it is about. */
  readonly names: string;
}

const INIT =
  'kubeadm init --pod-network-cidr=10.244.0.0/16 --control-plane-endpoint=10.0.0.10:6443';

/** Returns the next step with kubeadm, if the cluster waits for one. */
export function nextStep({ nodes, components }: ClusterView): NextStep | undefined {
  const all = Object.values(nodes);
  const plane = all.find((n) => n.controlPlane && n.joined && n.kubeadm?.state !== 'running');
  const on = (machine: string, id: NextStep['id'], command: string, names = machine): NextStep => {
    return { id, line: `ssh ${machine} sudo ${command}`, names };
  };
  if (!plane) {
    const isBare = all.every((n) => n.prepared || n.kubeadm?.action === 'init');
    return isBare && all[0] ? on(all[0].name, 'init', INIT) : undefined;
  }
  const hasNetwork = Object.values(components).some((c) => c.binary === 'overlay-cni');
  if (plane.kubeadm?.action === 'init' && plane.status !== 'Ready' && !hasNetwork) {
    const apply = `kubectl --kubeconfig /etc/kubernetes/admin.conf apply -f ${POD_NETWORK_FILE}`;
    return on(plane.name, 'network', apply);
  }
  const aside = all.filter((n) => n.prepared).map((n) => n.name);
  if (aside.length > 0)
    return on(plane.name, 'join', 'kubeadm token create --print-join-command', aside.join(', '));
  const isAllOld = all.every((n) => isOld(n.version) && n.kubeadm?.action !== 'upgrade');
  return isAllOld ? on(plane.name, 'upgrade', 'kubeadm upgrade plan') : undefined;
}
