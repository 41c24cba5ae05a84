import type { Tuple } from '../kernel/Conntrack.ts';
import type { Flight } from '../path/Flight.ts';
import type { Arrived, ClientRef } from '../sockets/messages.ts';
import type { NetTask } from './NetTask.ts';
import type { Fabric } from '../path/Fabric.ts';
import { sourceAddress } from '../path/ownAddresses.ts';

const SYN = { protocol: 'tcp', verb: 'SYN', step: 'sockets.syn' } as const;

/** The packet with which each kind of request begins. */
export const FIRST_PACKETS = {
  http: SYN,
  dial: SYN,
  echo: { protocol: 'icmp', verb: 'echo request', step: 'sockets.syn' },
  datagram: { protocol: 'udp', verb: 'datagram', step: 'sockets.datagram' },
} as const;

/** Returns what the first packet carries. */
export function firstData({ request }: NetTask) {
  if (request.kind === 'datagram') return { body: request.body ?? '' };
  return request.kind === 'echo' ? { echo: request.echo } : undefined;
}

/** Returns the source address that a node's route gives its own client, if it is not the node's address. */
export function routedFrom(fabric: Fabric, { source }: NetTask, to: string): string | undefined {
  const m = source.from === 'host' ? fabric.byName(source.machine) : undefined;
  const address = m && sourceAddress(fabric, m, to);
  return address === m?.ip ? undefined : address;
}

/** Returns a packet of a client's connection. */
export function tcp(t: NetTask, dport: number): Tuple {
  const usual = t.source.from === 'host' && t.ip.startsWith('127.') ? '127.0.0.1' : t.source.ip;
  const src = ('host' in t.request && t.request.local?.ip) || (t.routedFrom ?? usual);
  return { protocol: 'tcp', src, sport: t.sport, dst: t.ip, dport };
}

/** Returns a packet as the sockets of its last machine get it. */
export function arrivedAt(f: Flight, client: ClientRef): Arrived {
  const to = f.end.end === 'pod' ? f.end.uid : 'host';
  return { packet: f.packet, to, client };
}

/** Returns what the packets after a handshake record of its result. */
export function verdictOf({ handshake }: NetTask): Pick<ClientRef, 'problems' | 'refuses'> {
  return {
    ...(handshake && { problems: handshake.problems }),
    ...(handshake?.failure && { refuses: true }),
  };
}
