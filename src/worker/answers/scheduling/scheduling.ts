import type { Counterfactual } from '../../../engine/scheduler/why/counterfactuals.ts';
import { podRef } from '../../../engine/scheduler/why/rooms.ts';
import { whyOf } from '../../../engine/scheduler/why/SchedulerWhy.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import type {
  DecisionView,
  SchedulingAnswer,
  SchedulingQuestion,
} from '../../../protocol/scheduling.ts';
import { BATCH_US } from '../../../protocol/scheduling.ts';
import type { Run } from '../../run/Run.ts';
import { storedObjects } from '../../simulated/EtcdSource.ts';
import { schedulerOf } from '../../simulated/schedulerOf.ts';
import { decisionView } from './decisionView.ts';
import { shownPod } from './shownPod.ts';

/** No other scheduling cycle ends within this time after a decision, µs. */
const SAME_CYCLE_US = 100;
/** A batch goes on while its decisions follow each other within this time, µs. */
const BURST_US = 200_000;
/** How long a new worker may take to join and to be chosen, µs. */
const JOIN_US = 60 * SECOND;
/** The most steps that a copy runs, so that the worker answers within about a second. */
const STEPS_MAX = 200_000;

/** Runs a copy up to a time, or until `done`. Returns false if that takes too many steps. */
function runUntil(copy: Run, until: () => number, done = (): boolean => false): boolean {
  for (let n = 0; n < STEPS_MAX; n++) if (!copy.step(until()) || done()) return true;
  return false;
}

/** Returns the run as it was right after a decision; undefined if that cannot be replayed. */
function runAt(run: Run, at: number): Run | undefined {
  if (run.cluster.sim.now - at < SAME_CYCLE_US) return run;
  const copy = run.copy(at);
  return copy && runUntil(copy, () => at) ? copy : undefined;
}

/** Runs a copy through the further decisions that the user's commands cause. */
function followBatch(copy: Run, first: DecisionView) {
  const { cluster } = copy;
  const { trace } = cluster.sim;
  const objects = storedObjects(cluster);
  const later: SchedulingAnswer['later'][number][] = [];
  let second: DecisionView | undefined;
  let end = cluster.sim.now + BATCH_US;
  let read = trace.marks().caused;
  // Unlike the trace, the scheduler's log also has the refusals.
  const log = schedulerOf(cluster)?.log;
  let age = log?.state.age;
  const collect = (): boolean => {
    if (log?.state.age !== age) end = Math.max(end, cluster.sim.now + BURST_US);
    age = log?.state.age;
    for (const row of trace.caused(read)) {
      if (row.verb !== 'Decided') continue;
      const pod = shownPod(objects, podRef(schedulerOf(cluster)!.info(row.object)!));
      later.push({ pod, node: String(row.body), root: row.root });
      if (pod.owner !== '' && pod.owner === first.pod.owner)
        second ??= decisionView(cluster, pod.key, true);
    }
    read = trace.marks().caused;
    return false;
  };
  runUntil(copy, () => end, collect);
  return { later, ...(second && { second }) };
}

/** Counts the replicas that were refused with the same message as this one. */
function countWaiting({ cluster }: Run, { decision, pod }: DecisionView): number {
  const scheduler = schedulerOf(cluster);
  if (!scheduler || !decision || pod.owner === '') return 1;
  const same = (key: string): boolean =>
    scheduler.decision(key)?.message === decision.message &&
    podRef(scheduler.info(key)!).owner === pod.owner;
  return Math.max(1, scheduler.queue.state.pods.keys().filter(same).length);
}

/** Whether a Pod gets a node once a worker is added, which lacks labels that were set later. */
function fitsNewWorker(run: Run, key: string): boolean {
  const copy = run.copy();
  if (!copy) return false;
  copy.command({ do: 'addWorker' });
  const end = copy.cluster.sim.now + JOIN_US;
  const placed = (): boolean => schedulerOf(copy.cluster)?.decision(key)?.node !== undefined;
  return runUntil(copy, () => end, placed) && placed();
}

function helpFor(run: Run, key: string, waiting: number): SchedulingAnswer['help'] {
  const scheduler = schedulerOf(run.cluster);
  const pod = scheduler?.info(key)?.pod;
  if (!scheduler || !pod || pod.spec?.nodeName) return undefined;
  const all = whyOf(scheduler).counterfactuals(pod, waiting);
  const holds = (c: Counterfactual): boolean =>
    c.what !== 'node' ||
    (all.every((other) => other === c || other.what === 'toleration') && fitsNewWorker(run, key));
  return { pod, changes: all.filter(holds) };
}

/** Handles `scheduling`. A refusal that is over within a second, as after an uncordon, has no answer. */
export function schedulingAnswer(
  run: Run,
  { key, hopAt }: SchedulingQuestion,
): SchedulingAnswer | undefined {
  const last = schedulerOf(run.cluster)?.decision(key);
  const at = hopAt ?? (last?.node === undefined ? run.cluster.sim.now : last.at);
  const then = runAt(run, at);
  const first = decisionView((then ?? run).cluster, key, then !== undefined);
  if (!first) return undefined;
  const queued = schedulerOf((then ?? run).cluster)!.queue.state.pods.size;
  const placed = first.decision?.node !== undefined;
  const mayHaveMore = hopAt !== undefined && (!placed || first.pod.owner !== '' || queued > 1);
  const ahead = mayHaveMore ? (then === run ? run.copy() : then) : undefined;
  const batch = ahead ? followBatch(ahead, first) : { later: [] };
  if (placed) return { first, ...batch, waiting: 0 };
  const preempts = first.victims.length > 0;
  const placedSoon = ahead && schedulerOf(ahead.cluster)?.decision(key)?.node !== undefined;
  if (placedSoon && !preempts) return undefined;
  const waiting = countWaiting(ahead ?? run, first);
  const help = first.decision && !preempts ? helpFor(run, key, waiting) : undefined;
  return { first, later: [], waiting, ...(help && { help }) };
}
