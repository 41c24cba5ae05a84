import { LOOPBACK_MTU, MTU } from '../interfaces/addresses.ts';
import { wiringOf } from '../interfaces/namespaceOf.ts';
import { isLocal, routeTo } from '../interfaces/NetworkNamespace.ts';
import type { Fabric } from '../path/Fabric.ts';
import type { NetTask } from './NetTask.ts';

function routeMtu(fabric: Fabric, { source, ip }: NetTask): number {
  const m = fabric.byName(source.machine);
  if (!m) return MTU;
  const { devices, routes } = wiringOf(fabric, m, source.from === 'pod' ? source.ip : '');
  const { device } = routeTo(routes, ip);
  return isLocal(devices, ip) ? LOOPBACK_MTU : devices.find(({ name }) => name === device)!.mtu;
}

/** Returns the MTU of the sender's route if a packet that must not be fragmented is larger. */
export function exceededMtu(fabric: Fabric, task: NetTask): number | undefined {
  const bytes = 'unfragmented' in task.request && task.request.unfragmented;
  if (!bytes) return undefined;
  const mtu = routeMtu(fabric, task);
  return bytes > mtu ? mtu : undefined;
}
