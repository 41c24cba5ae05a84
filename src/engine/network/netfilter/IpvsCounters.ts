import { SECOND } from '../../sim/time.ts';

/** Every two seconds a rate moves a quarter of the way to the newest value. Models: linux ip_vs_est.c */
const TICK_SECONDS = 2;
const GAIN = 0.25;

/** Nothing is left of a rate after so many ticks. */
const TICKS_MAX = 100;

/** The order of the numbers in each list. */
const COUNTED = ['connection', 'in', 'out'] as const;

/** A new connection, or a packet from or to a client. */
export type Counted = (typeof COUNTED)[number];

/** The statistics of a virtual or real server. Rates are updated when they are used, so no timer runs. */
export interface IpvsCounters {
  readonly totals: readonly number[];
  /** The last tick of the estimator, with the totals and the rates per second at that time. */
  readonly tick: number;
  readonly before: readonly number[];
  readonly rates: readonly number[];
}

const ZEROS = COUNTED.map(() => 0);

/** Returns the counters as they are at a later time. */
export function countersAt(old: IpvsCounters | undefined, now: number): IpvsCounters {
  const tick = Math.floor(now / (TICK_SECONDS * SECOND));
  if (!old) return { totals: ZEROS, tick, before: ZEROS, rates: ZEROS };
  if (old.tick === tick) return old;
  const { totals, before } = old;
  const rates = old.rates.map((last, i) => {
    let rate = last + GAIN * ((totals[i]! - before[i]!) / TICK_SECONDS - last);
    for (let idle = Math.min(tick - old.tick - 1, TICKS_MAX); idle > 0; idle--) rate *= 1 - GAIN;
    return rate;
  });
  return { totals, tick, before: totals, rates };
}

/** Returns the counters after one more connection or packet. */
export function withCounted(
  old: IpvsCounters | undefined,
  what: Counted,
  now: number,
): IpvsCounters {
  const { totals, tick, before, rates } = countersAt(old, now);
  return { totals: totals.map((n, i) => (COUNTED[i] === what ? n + 1 : n)), tick, before, rates };
}
