import { gatewayOf } from '../cni/hostLocal.ts';
import { tunnelAddress } from '../interfaces/addresses.ts';
import { inRange } from '../netfilter/ranges.ts';
import type { Fabric, NetMachine } from './Fabric.ts';

/** Whether an address is one of a machine's own: loopback, its wire, its bridge, its tunnel. */
export function isOwn(fabric: Fabric, m: NetMachine, ip: string): boolean {
  if (ip === m.ip || ip.startsWith('127.')) return true;
  const { podCIDR } = m.cni.state;
  if (podCIDR === '') return false;
  return ip === gatewayOf(podCIDR) || (fabric.backend === 'vxlan' && ip === tunnelAddress(podCIDR));
}

/** Whether a machine's route to an address leads into the tunnel. */
export function isTunnelled(fabric: Fabric, m: NetMachine, to: string): boolean {
  if (fabric.backend !== 'vxlan' || m.cni.state.podCIDR === '') return false;
  return (fabric.byPodIP(to) ?? m).name !== m.name;
}

/** Returns the address of the interface by which a machine sends to an address. */
export function sourceAddress(fabric: Fabric, m: NetMachine, to: string): string {
  const { podCIDR } = m.cni.state;
  if (podCIDR !== '' && inRange(podCIDR, to)) return gatewayOf(podCIDR);
  return isTunnelled(fabric, m, to) ? tunnelAddress(podCIDR) : m.ip;
}
