import type { ForkResult } from '../../../protocol/draft.ts';
import type { ReachChanges } from '../../../protocol/reach.ts';
import { Refusal } from '../../run/Refusal.ts';
import type { Run } from '../../run/Run.ts';
import type { ForkAnswer, ForkGoal, ForkRequest } from './Fork.ts';
import { Fork } from './Fork.ts';
import { DraftFork } from './DraftFork.ts';
import { reachChanges } from '../reach/reachChanges.ts';
import { checkSize } from '../../run/presetLimits.ts';

/** Names the fork that a question is about. */
interface OfFork {
  readonly fork: number;
}

interface ForkQuestion {
  readonly purpose?: 'apply' | 'check' | 'draft';
  /** The Namespaces that must be complete in a draft. */
  readonly open?: readonly string[];
}

/** The forks of each run, by number: one at a time for each purpose. */
const forks = new WeakMap<Run, Map<number, { readonly purpose: string; readonly fork: Fork }>>();

let ids = 0;

function forkOf(run: Run, { fork: id }: OfFork): Fork {
  const found = forks.get(run)?.get(id);
  // A fork ends with its cluster, for which the page may still have a question under way.
  if (!found) throw new Refusal('Left', `fork ${id} has ended`);
  return found.fork;
}

/** Handles `fork`. */
export function beginFork(
  run: Run,
  { purpose = 'apply', open = [] }: ForkQuestion,
): { readonly fork: number; readonly now: number } {
  checkSize(run.cluster, 'copy');
  const fork = purpose === 'draft' ? new DraftFork(run.cluster, open) : new Fork(run.cluster);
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

/** Handles `forkResult`. */
export function forkResult(run: Run, q: OfFork): ForkResult | undefined {
  const fork = forkOf(run, q);
  return fork instanceof DraftFork ? fork.result() : undefined;
}

/** Handles `forkReach`. */
export function forkReach(run: Run, q: OfFork): readonly ReachChanges[] {
  return reachChanges(run.cluster, forkOf(run, q).cluster);
}

/** Handles `endFork`: releases the fork's memory. */
export function endFork(run: Run, q: OfFork): void {
  forks.get(run)?.delete(q.fork);
}
