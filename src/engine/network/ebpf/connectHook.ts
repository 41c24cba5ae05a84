import type { SimTime } from '../../sim/time.ts';
import type { Tuple } from '../kernel/Conntrack.ts';
import { tupleKey, withDestination } from '../kernel/Conntrack.ts';
import type { Fabric, NetMachine } from '../path/Fabric.ts';
import { isOwn } from '../path/ownAddresses.ts';
import type { Backend } from '../rules/ebpf/ServiceMaps.ts';
import { slotOf } from './EbpfState.ts';
import type { Lookup } from './Lookup.ts';
import { lookupOf } from './Lookup.ts';

/** A socket that a program connects, or sends a datagram with. */
export interface SocketCall {
  readonly machine: NetMachine;
  /** The address of its Pod; '' for the node's own network namespace. */
  readonly pod: string;
  /** Its own address, and the one that the program asks for. */
  readonly asked: Tuple;
  /** It is a UDP socket that is connected now, and sends its datagrams later. */
  readonly staysConnected: boolean;
}

/** What the hook has done with the address that a program asked for. */
export interface Hooked {
  readonly asked: Backend;
  readonly lookup: Lookup;
}

/** Returns a substitute for the socket cookie: a hash of the local port, since ports are sequential. */
const cookieOf = ({ sport }: Tuple): number => Math.imul(sport, 0x9e_37_79_b1) >>> 16;

/**
 * Runs the cgroup hook for a socket, before any packet exists. Returns undefined if the address is no
 * Service's, and `aborted` for a connected UDP socket whose backend has been deleted.
 * Models: cilium bpf/bpf_sock.c __sock4_xlate_fwd, pkg/loadbalancer/reconciler/termination.go
 */
export function connectHook(
  fabric: Fabric,
  { machine, pod, asked, staysConnected }: SocketCall,
  now: SimTime,
): Hooked | 'aborted' | undefined {
  const { ebpf, log } = machine.kernel;
  const { maps, udpSockets } = ebpf.state;
  const isNode = (ip: string): boolean =>
    ip.startsWith('127.') ? pod === '' : isOwn(fabric, machine, ip) || !!fabric.byNodeIP(ip);
  const frontend = ebpf.frontend(asked, 'internal', isNode);
  const isUdp = asked.protocol === 'udp';
  const connected = isUdp && !staysConnected && udpSockets.get(tupleKey(asked));
  const slot = connected && frontend ? slotOf(frontend, connected) : 0;
  if (connected && slot === 0) {
    udpSockets.delete(tupleKey(asked));
    return 'aborted';
  }
  if (!frontend) return undefined;
  const address = { ip: asked.dst, port: asked.dport };
  if (connected) return { asked: address, lookup: lookupOf(maps!, frontend, slot) };
  const lookup = ebpf.choose(frontend, pod, isUdp ? (count) => cookieOf(asked) % count : undefined);
  const { backend, lines } = lookup;
  if (backend && staysConnected) udpSockets.set(tupleKey(asked), backend);
  log.noteLookup(now, asked, backend && withDestination(asked, backend), lines);
  return { asked: address, lookup };
}
