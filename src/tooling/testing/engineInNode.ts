// Built as `dist/node/engine.js`, which browser tests get from `loadEngine.ts`.
import { BUILT_IN_COURSES } from '../../course/lessons/builtInCourses.ts';
import { keysNamed } from '../../course/lessons/checks.ts';
import { runExperiment } from '../../course/lessons/experiment/runExperiment.ts';
import { TrialPort } from '../../course/lessons/experiment/TrialPort.ts';
import type { Order } from '../../protocol/orders.ts';
import { Run } from '../../worker/run/Run.ts';
import { decodeSnapshot } from '../../worker/run/snapshot.ts';
import { experimentNamed, SUPPLIES } from './experiments/experimentLab.ts';
import { HostWorker } from './experiments/HostWorker.ts';
import { HostPage } from './HostPage.ts';

/** Sends orders to a new host, and returns the last result. */
export function lastResult(orders: readonly Order[]): unknown {
  const host = new HostPage('single');
  return orders.map((order) => host.order(order)).at(-1);
}

/** Replays the commands of a snapshot, and returns the state hash at its end. */
export function replayedHash(snapshot: Uint8Array): string {
  const { config, commands, cluster } = decodeSnapshot(snapshot);
  const { now, seq } = cluster.sim;
  const run = new Run(config);
  run.repeat(commands, { at: now, seq, step: Infinity });
  while (run.step(now));
  run.idleUntil(now);
  return run.cluster.sim.hash();
}

/** Runs a built-in experiment with its defaults, and returns its outcome and the state hash at its end. */
export async function endOfExperiment(id: string) {
  const worker = new HostWorker();
  const { measure } = await runExperiment(experimentNamed(id), {}, { ...SUPPLIES, worker });
  const hash = await new TrialPort(worker).order({ ask: 'hash' });
  worker.end();
  return { outcome: measure.outcome?.says, hash };
}

/** Returns the tasks of a built-in lesson, with the keys of the objects that each checks or selects. */
export function tasksOf(lesson: string) {
  const { tasks } = BUILT_IN_COURSES.flatMap(({ lessons }) => lessons).find(
    ({ id }) => id === lesson,
  )!;
  return tasks.map(({ id, check, select }) => ({
    id,
    objects: keysNamed(check, {}).concat(select ?? []),
  }));
}
