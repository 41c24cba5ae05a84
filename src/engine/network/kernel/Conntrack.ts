import type { Transport } from '../netfilter/Netfilter.ts';
import type { SimTime } from '../../sim/time.ts';
import { SECOND } from '../../sim/time.ts';

/** Two ends of a connection, as one direction's packets carry them. */
export interface Tuple {
  readonly protocol: Transport;
  readonly src: string;
  readonly sport: number;
  readonly dst: string;
  readonly dport: number;
}

/**
 * The state of a TCP connection or UDP flow. ASSURED means answered and still in use two seconds
 * after its start. The handshake's last packet is not simulated: a connection is ESTABLISHED with
 * the SYN-ACK.
 */
export type ConnState =
  | 'SYN_SENT'
  | 'ESTABLISHED'
  | 'TIME_WAIT'
  | 'CLOSE'
  | 'UNREPLIED'
  | 'REPLIED'
  | 'ASSURED';

/** A tracked connection: its original tuple and its reply tuple. */
export interface Connection {
  readonly original: Tuple;
  readonly reply: Tuple;
  readonly state: ConnState;
  readonly since: SimTime;
  readonly expires: SimTime;
  /** A virtual server of IPVS chose its destination. */
  readonly isVirtual?: true | undefined;
}

/** Timeouts in force. Models: linux nf_conntrack_proto_tcp.c, _udp.c; kube-proxy sets established to 24 h */
export const TIMEOUT_US: Readonly<Record<ConnState, number>> = {
  SYN_SENT: 120 * SECOND,
  ESTABLISHED: 24 * 3600 * SECOND,
  TIME_WAIT: 120 * SECOND,
  CLOSE: 10 * SECOND,
  UNREPLIED: 30 * SECOND,
  REPLIED: 30 * SECOND,
  ASSURED: 120 * SECOND,
};

/** Returns the time of a connection's last packet. */
export function lastPacketAt({ expires, state }: Pick<Connection, 'expires' | 'state'>): SimTime {
  return expires - TIMEOUT_US[state];
}

/** Returns a tuple as a key. */
export function tupleKey(t: Tuple): string {
  // `join` makes one flat string, which compares faster than the pieces of a template.
  return [t.protocol, ' ', t.src, ':', t.sport, '>', t.dst, ':', t.dport].join('');
}

/** Returns the tuple of the other direction. */
export function reversed(t: Tuple): Tuple {
  return { protocol: t.protocol, src: t.dst, sport: t.dport, dst: t.src, dport: t.sport };
}

/** Returns a tuple with another source. */
export function withSource({ protocol, dst, dport }: Tuple, src: string, sport: number): Tuple {
  return { protocol, src, sport, dst, dport };
}

/** Returns a tuple with another destination. */
export function withDestination(
  { protocol, src, sport }: Tuple,
  to: { readonly ip: string; readonly port: number },
): Tuple {
  return { protocol, src, sport, dst: to.ip, dport: to.port };
}

/** Returns whether two tuples are equal. */
export function isSameTuple(a: Tuple, b: Tuple): boolean {
  return (
    a.sport === b.sport &&
    a.src === b.src &&
    a.dst === b.dst &&
    a.dport === b.dport &&
    a.protocol === b.protocol
  );
}

/** Returns whether a packet's protocol has no handshake. */
export function isDatagram({ protocol }: Tuple): boolean {
  return protocol === 'udp' || protocol === 'icmp';
}
