import { controlPlaneMachine, workerMachine } from '../engine/api/machines.ts';
import { Refusal } from '../worker/Refusal.ts';
import { Run } from '../worker/Run.ts';
import type { ClusterOptions } from './api.ts';
import { Driver } from './Driver.ts';

/** The smallest and largest value of each option. */
export const OPTION_RANGES = {
  seed: [0, Number.MAX_SAFE_INTEGER],
  nodes: [0, 1000],
  controlPlanes: [1, 7],
} as const;

function validate(name: string, value: unknown): void {
  if (!Object.hasOwn(OPTION_RANGES, name)) {
    const known = Object.keys(OPTION_RANGES).join(', ');
    throw new Refusal('BadArgument', `unknown option "${name}"; the options are ${known}`);
  }
  const [min, max] = OPTION_RANGES[name as keyof ClusterOptions];
  const valid = Number.isInteger(value) && Number(value) >= min && Number(value) <= max;
  if (valid || value === undefined) return;
  throw new Refusal('BadArgument', `${name} must be a whole number from ${min} to ${max}`);
}

/** Boots a cluster. Without options it is the cluster that the page opens. */
export function bootDriver(options: ClusterOptions): Driver {
  for (const [name, value] of Object.entries(options)) validate(name, value);
  const { seed = 1, nodes = 3, controlPlanes = 3 } = options;
  return new Driver(
    new Run({
      seed,
      controlPlanes: Array.from({ length: controlPlanes }, (_, i) => controlPlaneMachine(i)),
      workers: Array.from({ length: nodes }, (_, i) => workerMachine(i)),
      addons: true,
    }),
  );
}
