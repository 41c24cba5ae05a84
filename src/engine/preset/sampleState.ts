import type { Actor } from '../sim/Actor.ts';
import type { SimEvent } from '../sim/SimEvent.ts';
import type { Simulation } from '../sim/Simulation.ts';
import type { StateRecord } from '../sim/state.ts';
import { SECOND } from '../sim/time.ts';
import type { Sample } from './Sample.ts';

/** A field of the state of the sample's worker. */
export interface StateField {
  /** Index among the machine's processes. */
  readonly actor: number;
  readonly part: string;
  readonly name: string;
  readonly value: unknown;
}

/** The part that is not copied, because a preset has no Events of its nodes and Pods. */
const RECORDER = 'events';

/** Mean periods of the timers whose copies are spread, so that nodes do not act in lockstep. */
const PERIODS_US: Readonly<Record<string, number>> = {
  'api.keepAlive': 30 * SECOND,
  'nodeLease.renew': 10 * SECOND,
  'nodeStatus.look': 10 * SECOND,
  'podWorkers.due': 75 * SECOND,
  'prober.again': 10 * SECOND,
};

/** Returns the fields of the worker's running processes. */
export function stateFields({ actors }: Sample): readonly StateField[] {
  return actors.flatMap(({ parts, up }, actor) =>
    [...parts]
      .filter(([part]) => up && part !== RECORDER)
      .flatMap(([part, { state }]) =>
        Object.entries(state).map(([name, value]) => ({ actor, part, name, value })),
      ),
  );
}

/** Returns the record that contains a field on another machine. */
export function stateAt(actors: readonly Actor[], field: StateField): StateRecord {
  return actors[field.actor]!.parts.get(field.part)!.state;
}

/** Returns the worker's pending timers, with `to` as an index among the machine's processes. */
export function timersOf({ cluster, actors }: Sample): readonly SimEvent[] {
  return cluster.sim.queue
    .sorted()
    .map((e) => ({ ...e, to: actors.findIndex((a) => a.id === e.to) }))
    .filter((e) => e.to >= 0 && !e.what.startsWith(`${RECORDER}.`));
}

/** Returns the time of a timer's copy. */
export function timeOfCopy(timer: SimEvent, { now, prng }: Simulation): number {
  const period = PERIODS_US[timer.what];
  return period === undefined ? Math.max(now, timer.at) : now + prng.int(period);
}
