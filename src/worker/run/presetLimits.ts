import type { ClusterConfig } from '../../engine/api/ClusterConfig.ts';
import type { Cluster } from '../../engine/Cluster.ts';
import { hashHex, hashValue } from '../../engine/sim/hash.ts';
import { newestMember } from '../simulated/newestMember.ts';
import { Refusal } from './Refusal.ts';

/** The largest presets, in Pods, for operations that process the whole state at once. */
const PODS_MAX = { snapshot: 2000, copy: 15_000, hash: 2000 };

/** Pods of the presets of all profiles together. A browser ends a tab whose heap reaches 4 GB. */
const ALL_PODS_MAX = 180_000;

/** Number of etcd's newest changes that the short hash covers. */
const HASHED_CHANGES = 200;

/** Returns whether a cluster is a preset that is too large for an operation. */
export function exceeds({ config }: Cluster, operation: keyof typeof PODS_MAX): boolean {
  return (config.preset?.pods ?? 0) > PODS_MAX[operation];
}

/** Throws the refusal `TooLarge` when a preset exceeds the limit of an operation. */
export function checkSize(cluster: Cluster, operation: 'snapshot' | 'copy'): void {
  if (!exceeds(cluster, operation)) return;
  const instead = operation === 'snapshot' ? 'use a share link' : 'apply and undo';
  throw new Refusal(
    'TooLarge',
    `no ${operation} of a preset with more than ${PODS_MAX[operation]} Pods; ${instead} instead`,
  );
}

/** Throws the refusal `TooLarge` when a new cluster does not fit beside those of other profiles. */
export function checkRoom(
  { preset }: ClusterConfig,
  others: Iterable<readonly [string, { readonly cluster: Cluster }]>,
): void {
  const large = [...others].filter(([, run]) => run.cluster.config.preset);
  if (!preset || large.length === 0) return;
  const pods = large.reduce((n, [, run]) => n + run.cluster.config.preset!.pods, preset.pods);
  if (pods <= ALL_PODS_MAX) return;
  const names = large.map(([name]) => name).join(', ');
  throw new Refusal(
    'TooLarge',
    `all presets together may have ${ALL_PODS_MAX} Pods; profiles with one: ${names}`,
  );
}

/**
 * Returns the state hash. For a large preset it covers only the clock, the number of queue entries
 * so far, the random generator and etcd's newest changes.
 */
export function runHash(cluster: Cluster): string {
  const { sim } = cluster;
  if (!exceeds(cluster, 'hash')) return sim.hash();
  const { history } = newestMember(cluster).state;
  const parts: unknown[] = [sim.now, sim.seq, sim.prng.save()];
  history.range(
    Math.max(history.first, history.end - HASHED_CHANGES),
    history.end,
    (c) => void parts.push(c.kv),
  );
  return hashHex(hashValue(parts));
}
