import type { Fault } from '../../engine/api/ClusterCommand.ts';
import { controlPlaneMachine, workerMachine } from '../../engine/api/machines.ts';
import type { TraceRow } from '../../engine/sim/Trace.ts';
import type { Run } from '../../worker/run/Run.ts';
import { bootedRun } from './booted.ts';

/** Returns a run with some control-plane machines and one worker. */
export function runOf(seed: number, members: number): Run {
  const controlPlanes = Array.from({ length: members }, (_, i) => controlPlaneMachine(i));
  return bootedRun({ seed, controlPlanes, workers: [workerMachine(0)], addons: false });
}

/** Lets some seconds pass, and calls `each` after every step. */
export function pass(run: Run, seconds: number, each?: () => void): void {
  const until = run.cluster.sim.now + seconds * 1e6;
  while (run.step(until)) each?.();
  run.idleUntil(until);
}

/** Causes faults, and returns the root of the last. */
export function cause(run: Run, ...faults: readonly Fault[]): number {
  return faults.map((fault) => run.command({ do: 'fault', fault })).at(-1)!;
}

/** Returns the rows of work in the chain of a command whose verbs match. */
export function workOf(run: Run, root: number, verbs: RegExp): readonly TraceRow[] {
  return run.cluster.sim.trace.caused(0).filter((r) => r.root === root && verbs.test(r.verb));
}
