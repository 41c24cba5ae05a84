import { MS, SECOND } from '../../sim/time.ts';
import type { Flight } from '../path/Flight.ts';

const FIRST_US = 200 * MS;
const LONGEST_US = 120 * SECOND;

/** net.ipv4.tcp_retries2: after 924.6 s a connection is given up. */
const RETRIES = 15;

/** Whether a packet was delivered. */
export function hasArrived({ end }: Flight): boolean {
  return end.end === 'pod' || end.end === 'host' || end.end === 'outside';
}

/**
 * Returns TCP's timeout before retransmission `n` (from 0); undefined after the last.
 * Models: linux tcp_timer.c, TCP_RTO_MIN, TCP_RTO_MAX
 */
export function resendUs(n: number): number | undefined {
  return n > RETRIES ? undefined : Math.min(FIRST_US * 2 ** n, LONGEST_US);
}
