import type { SimTime } from '../../sim/time.ts';
import { SECOND } from '../../sim/time.ts';
import type { Connection, Tuple } from './Conntrack.ts';
import { isDatagram } from './Conntrack.ts';

/** The numbers of the protocols in an IP header. */
export const PROTOCOL_NUMBERS = { icmp: 1, tcp: 6, udp: 17, sctp: 132 } as const;

function tupleText(t: Tuple): string {
  // An echo request has its id as the source port, and the reply as the destination port.
  if (t.protocol === 'icmp')
    return `src=${t.src} dst=${t.dst} type=${t.dport === 0 ? 8 : 0} code=0 id=${t.dport || t.sport}`;
  return `src=${t.src} dst=${t.dst} sport=${t.sport} dport=${t.dport}`;
}

/** Returns the seconds until a connection expires. */
export function secondsLeft(c: Connection, now: SimTime): number {
  return Math.ceil((c.expires - now) / SECOND);
}

/** Formats a tracked connection as `conntrack -L` prints it. */
export function conntrackLine(c: Connection, now: SimTime): string {
  const { original, reply, state } = c;
  const { protocol } = original;
  const unreplied = state === 'UNREPLIED' || state === 'SYN_SENT' ? '[UNREPLIED] ' : '';
  const assured = ['ASSURED', 'ESTABLISHED', 'TIME_WAIT'].includes(state) ? ' [ASSURED]' : '';
  const words = [protocol.padEnd(8), PROTOCOL_NUMBERS[protocol], secondsLeft(c, now)];
  if (!isDatagram(original)) words.push(state);
  const ways = `${tupleText(original)} ${unreplied}${tupleText(reply)}${assured}`;
  return `${words.join(' ')} ${ways} mark=0 use=1`;
}
