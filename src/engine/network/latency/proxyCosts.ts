import type { Constant, Points } from './LatencyModel.ts';
import { quantile } from './LatencyModel.ts';
import { MEASURED } from './measured.ts';

function median({ value }: Constant<Points>): number {
  return quantile(value, 0.5);
}

/** Latency between a Pod and its node: a quarter of a round trip between two Pods. */
const VETH_US = median(MEASURED.base) / 4;

const COPY_US = (median(MEASURED.proxy.establishedUs) - median(MEASURED.establishedUs)) / 2;

/**
 * Processing times of the userspace proxy, without packets, µs. Derived from the measured medians:
 * the extra cost of an established round trip, and the time to reach an endpoint minus its packets.
 */
export const PROXY_US = {
  /** Time to wake up for a connection or its data and forward it. */
  copy: Math.round(COPY_US),
  /** Time to open its own connection. */
  dial: Math.round(median(MEASURED.proxy.reachUs) - COPY_US - 3 * VETH_US),
} as const;
