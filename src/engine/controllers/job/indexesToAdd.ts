import type { SimTime } from '../../sim/time.ts';
import { finishedAt, remainingUs } from './backoff.ts';
import type { Work } from './context.ts';
import { indexOf, merged, pendingIndexes, withIndexes } from './indexes.ts';
import { allIndexFailures, isIndexed, replacesFailedOnly } from './jobPods.ts';

/**
 * Returns the indexes that get a Pod now (`-1` when not indexed), and the µs until the next may.
 */
export function indexesToAdd(
  w: Work,
  diff: number,
  now: SimTime,
): { todo: readonly number[]; waitUs: number } {
  if (!isIndexed(w.job)) return { todo: Array.from({ length: diff }, () => -1), waitUs: 0 };
  const ending = replacesFailedOnly(w.job)
    ? w.pods.filter((p) => p.metadata?.deletionTimestamp !== undefined)
    : [];
  const busy = [...w.activePods, ...ending].map(indexOf).filter((i) => i >= 0);
  const taken = merged(withIndexes(w.succeededIndexes, busy), w.failedIndexes ?? []);
  const pending = pendingIndexes(taken, diff, w.job.spec?.completions ?? 0);
  if (w.job.spec?.backoffLimitPerIndex === undefined) return { todo: pending, waitUs: 0 };
  const waits = pending.map((i) => {
    const last = w.delayed[i];
    return last ? remainingUs(allIndexFailures(last) + 1, finishedAt(last), now) : 0;
  });
  const todo = pending.filter((_, at) => waits[at] === 0);
  return { todo, waitUs: todo.length > 0 || waits.length === 0 ? 0 : Math.min(...waits) };
}
