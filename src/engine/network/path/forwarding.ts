import { gatewayOf } from '../cni/hostLocal.ts';
import { inRange } from '../netfilter/ranges.ts';
import type { NetMachine } from './Fabric.ts';
import type { RoutingFailure } from './Flight.ts';

/** Whether an address is behind a port of a node's bridge. */
export function isOnBridge({ cni }: NetMachine, ip: string): boolean {
  const { podCIDR } = cni.state;
  return inRange(podCIDR, ip) && ip !== gatewayOf(podCIDR);
}

/** A packet that a node has received and is about to send on. */
interface Transit {
  readonly isFromPod: boolean;
  /** Its destination before and after NAT. */
  readonly asked: string;
  readonly dst: string;
  /** IPVS sends it on, which needs no forwarding. */
  readonly isVirtual: boolean;
  readonly ttl: number;
}

/**
 * Returns how a node sends a packet on. Only routing lowers the time to live. After DNAT to the same
 * bridge the packet is switched, but the lookup that finds this out needs forwarding.
 * Models: linux br_netfilter_hooks.c br_nf_pre_routing_finish, ip_forward.c, ip_vs_xmit.c
 */
export function forwarding(m: NetMachine, t: Transit): 'switched' | 'routed' | RoutingFailure {
  const { ipForward, bridgeNetfilter } = m.kernel.state;
  const staysOnBridge = t.isFromPod && !t.isVirtual && isOnBridge(m, t.dst);
  if (staysOnBridge && t.asked === t.dst) return 'switched';
  if (!ipForward && !t.isVirtual) return 'ip_forward=0';
  if (staysOnBridge && bridgeNetfilter) return 'switched';
  return t.ttl > 1 ? 'routed' : 'TTL exceeded';
}
