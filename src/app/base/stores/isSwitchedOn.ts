import { CONTROL_PLANE_TARGET, zoneOfTarget } from '../../../engine/api/machines.ts';
import type { ClusterView } from './ClusterView.ts';

const OF_CONTROL_PLANE = /^(?:etcd|kube-(?:apiserver|controller-manager|scheduler))$/;

/** Returns whether any part of a machine, of `zone=NAME` or of `control-plane` runs. */
export function isSwitchedOn({ nodes, components }: ClusterView, target: string): boolean {
  if (target === CONTROL_PLANE_TARGET)
    return Object.values(components).some(
      ({ binary, state }) => OF_CONTROL_PLANE.test(binary) && state !== 'down',
    );
  const zone = zoneOfTarget(target);
  return Object.values(nodes).some((n) => n.powered && (n.name === target || n.zone === zone));
}
