import { MS, SECOND } from '../../sim/time.ts';
import type { RuntimeContainer } from '../RuntimePod.ts';

/** The period of CFS quotas. */
const PERIOD_US = 100 * MS;

/** A server queues at most this much work. Further requests wait this long and use no CPU. */
const QUEUE_US = 30 * SECOND;

/** The resource accounts of a container at one moment. Later values follow from `advanced`. */
export interface Cgroup {
  readonly at: number;
  /** CPU time since the container's start. */
  readonly usedUs: number;
  /** CPU time that start-up and accepted requests still need. */
  readonly backlogUs: number;
  /** CPU time of requests that counts against the quota of this period and the next ones. */
  readonly chargedUs: number;
  /** CPU time of the requests since the machine's cores were last divided. */
  readonly offeredUs: number;
  /** Cores that the program uses when idle, and that busy processes would use. */
  readonly idleCores: number;
  readonly busyCores: number;
  /** Cores that its limit and its share of the machine allow. */
  readonly capacity: number;
  /** Memory of the idle program, of allocations, and of files in tmpfs. */
  readonly idleBytes: number;
  readonly heldBytes: number;
  readonly fileBytes: number;
  /** The size of its files on the disk when the kubelet was last notified. */
  readonly diskBytes: number;
}

/** A container with its recent accounts. */
export interface UsageTrack {
  readonly container: RuntimeContainer;
  /** The Pod's `namespace/name` and labels. */
  readonly key: string;
  readonly labels: Readonly<Record<string, string>>;
  /** Oldest first; never empty. */
  readonly states: readonly Cgroup[];
}

/** Cumulative CPU time and current memory. */
export interface Counters {
  readonly cpuUs: number;
  readonly memoryBytes: number;
}

/** Returns the cores that requests get: the unused ones, or the share of one thread. */
function requestCores({ capacity, idleCores, busyCores }: Cgroup): number {
  const cores = idleCores + busyCores;
  return Math.max(capacity - cores, Math.min(1, capacity / (cores + 1)));
}

/** Returns the accounts at a later time. */
export function advanced(g: Cgroup, at: number): Cgroup {
  if (at <= g.at) return g;
  const us = at - g.at;
  const cores = requestCores(g);
  const served = Math.min(g.backlogUs, cores * us);
  const periods = Math.floor(at / PERIOD_US) - Math.floor(g.at / PERIOD_US);
  return {
    ...g,
    at,
    usedUs: g.usedUs + Math.min(served + (g.idleCores + g.busyCores) * us, g.capacity * us),
    backlogUs: g.backlogUs - served,
    chargedUs: Math.max(0, g.chargedUs - periods * cores * PERIOD_US),
  };
}

/**
 * Accepts a request at `g.at`. It runs at full speed until the period's quota is spent, and
 * continues in later periods. `throttledUs` is the time by which that delays it.
 */
export function withRequest(g: Cgroup, costUs: number): { next: Cgroup; throttledUs: number } {
  const quotaUs = requestCores(g) * PERIOD_US;
  const offeredUs = g.offeredUs + costUs;
  if (g.chargedUs / quotaUs > QUEUE_US / PERIOD_US) {
    return { next: { ...g, offeredUs }, throttledUs: QUEUE_US };
  }
  const chargedUs = g.chargedUs + costUs;
  const periods = Math.max(0, Math.ceil(chargedUs / quotaUs) - 1);
  const lastPartUs = Math.min(costUs, chargedUs - periods * quotaUs);
  const tookUs = periods * PERIOD_US - (g.at % PERIOD_US) + lastPartUs;
  return {
    next: { ...g, chargedUs, offeredUs, backlogUs: g.backlogUs + costUs },
    throttledUs: Math.max(0, Math.round(tookUs - costUs)),
  };
}

/** Returns the working set. */
export function memoryOf(g: Cgroup): number {
  return g.idleBytes + g.heldBytes + g.fileBytes;
}

/** Returns whether a container ran at a time. */
export function ranAt({ startedAt, finishedAt, state }: RuntimeContainer, at: number): boolean {
  return startedAt <= at && (state === 'running' || at < finishedAt);
}

/** Returns the counters of a container at a time. */
export function countersAt({ container, states }: UsageTrack, at: number): Counters {
  const until = container.state === 'running' ? at : Math.min(at, container.finishedAt);
  const g = advanced(states.findLast((s) => s.at <= until) ?? states[0]!, until);
  return { cpuUs: Math.round(g.usedUs), memoryBytes: ranAt(container, at) ? memoryOf(g) : 0 };
}

/** Adds counters. */
export function totalOf(all: readonly Counters[]): Counters {
  return {
    cpuUs: all.reduce((sum, c) => sum + c.cpuUs, 0),
    memoryBytes: all.reduce((sum, c) => sum + c.memoryBytes, 0),
  };
}
