import type { ReachChanges } from '../../../protocol/reach.ts';
import type { Run } from '../../run/Run.ts';
import type { ForkAnswer, ForkGoal, ForkRequest } from './Fork.ts';
import { Fork } from './Fork.ts';
import type { Outlook } from './outlook.ts';
import { checkSize } from '../../run/presetLimits.ts';

/** Names the fork that a question is about. */
interface OfFork {
  readonly fork: number;
}

/** The forks of each run, by number: one at a time for each purpose. */
const forks = new WeakMap<Run, Map<number, { readonly purpose: string; readonly fork: Fork }>>();

let ids = 0;

function forkOf(run: Run, { fork: id }: OfFork): Fork {
  const found = forks.get(run)?.get(id);
  if (!found) throw new Error(`fork ${id} has ended`);
  return found.fork;
}

/** Handles `fork`. */
export function beginFork(
  run: Run,
  { purpose = 'preview' }: { readonly purpose?: 'preview' | 'check' },
): { readonly fork: number; readonly now: number } {
  checkSize(run.cluster, 'preview');
  const fork = new Fork(run.cluster);
  const others = [...(forks.get(run) ?? [])].filter(([, f]) => f.purpose !== purpose);
  forks.set(run, new Map(others).set(++ids, { purpose, fork }));
  return { fork: ids, now: fork.now };
}

/** Handles `forkRequest`. */
export function forkRequest(run: Run, q: OfFork & { readonly request: ForkRequest }): ForkAnswer {
  return forkOf(run, q).request(q.request);
}

/** Handles `forkRun`. */
export function forkRun(run: Run, q: OfFork & ForkGoal): ForkAnswer {
  return forkOf(run, q).run(q);
}

/** Handles `forkOutlook`. */
export function forkOutlook(run: Run, q: OfFork & { readonly keys: readonly string[] }): Outlook {
  return forkOf(run, q).outlook(q.keys);
}

/** Handles `forkReach`. */
export function forkReach(run: Run, q: OfFork): readonly ReachChanges[] {
  return forkOf(run, q).reachChanges(run.cluster);
}

/** Handles `endFork`: releases the fork's memory. */
export function endFork(run: Run, q: OfFork): void {
  forks.get(run)?.delete(q.fork);
}
