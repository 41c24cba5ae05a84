import type { Cluster } from '../../engine/Cluster.ts';
import { hashHex } from '../../engine/sim/hash.ts';
import type { StateRecord } from '../../engine/sim/state.ts';
import { hashState } from '../../engine/sim/state.ts';
import type { RunInput } from '../../protocol/RunInput.ts';
import { Run } from '../../worker/run/Run.ts';

const fieldHash = (state: StateRecord, field: string): string =>
  hashHex(hashState({ [field]: state[field] }));

function differingFields(one: Cluster, other: Cluster): readonly string[] {
  return one.sim.actors.flatMap(({ id, name, parts }) =>
    [...parts].flatMap(([part, { state }]) => {
      const twin = other.sim.actor(id).parts.get(part)!.state;
      return Object.keys(state)
        .filter((field) => fieldHash(state, field) !== fieldHash(twin, field))
        .map((field) => `${name} ${part}.${field}`);
    }),
  );
}

/**
 * Replays a run from its boot, beside a copy that is restored from it again and again. They differ
 * if a result depends on anything that is not state, such as the order of a cache. Returns where
 * that first happens, or undefined.
 */
export function findRestoreDifference(
  { config, commands, until }: RunInput,
  stepsApart: number,
): string | undefined {
  const run = new Run(config);
  run.keepsKeyframes = false;
  run.repeat(commands, until);
  for (let goesOn = true; goesOn;) {
    const copy = run.copy()!;
    for (let step = 0; goesOn && step < stepsApart; step++) {
      goesOn = run.step(until.at, until.step);
      copy.step(until.at, until.step);
    }
    if (copy.cluster.sim.hash() !== run.cluster.sim.hash()) {
      const fields = differingFields(run.cluster, copy.cluster).join(', ');
      return `after ${JSON.stringify(run.commands.at(-1)?.command)}: ${fields}`;
    }
  }
  return undefined;
}
