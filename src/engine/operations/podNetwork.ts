import type { ClusterCommand } from '../api/ClusterCommand.ts';
import type { KernelActor } from '../network/kernel/KernelActor.ts';
import type { Fabric } from '../network/path/Fabric.ts';

type Change = Extract<ClusterCommand, { do: 'podNetwork' | 'tunnelPort' }>;

/** Returns why a change of the Pod network is invalid, or undefined. */
export function podNetworkError(fabric: Fabric, c: Change): string | undefined {
  if (c.do === 'tunnelPort')
    return fabric.byName(c.machine) ? undefined : `no machine ${c.machine}`;
  return ['routes', 'vxlan'].includes(c.backend)
    ? undefined
    : `not modelled: Pod network backend ${c.backend}`;
}

/** Applies it. A default is stored as undefined, which is no part of the state hash. */
export function changePodNetwork(outside: KernelActor, c: Change): void {
  const { kernel } = c.do === 'tunnelPort' ? outside.fabric.byName(c.machine)! : outside;
  kernel.touched();
  if (c.do === 'tunnelPort') kernel.state.dropsTunnel = c.isBlocked ? true : undefined;
  else kernel.state.backend = c.backend === 'routes' ? undefined : c.backend;
}
