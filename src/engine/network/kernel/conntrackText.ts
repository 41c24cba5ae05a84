import type { SimTime } from '../../sim/time.ts';
import { SECOND } from '../../sim/time.ts';
import type { Connection, Tuple } from './Conntrack.ts';
import { isDatagram } from './Conntrack.ts';

const NUMBERS = { icmp: 1, tcp: 6, udp: 17, sctp: 132 } as const;

function tupleText(t: Tuple): string {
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
  const words = [protocol.padEnd(8), NUMBERS[protocol], secondsLeft(c, now)];
  if (!isDatagram(original)) words.push(state);
  const ways = `${tupleText(original)} ${unreplied}${tupleText(reply)}${assured}`;
  return `${words.join(' ')} ${ways} mark=0 use=1`;
}
