import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { controlPlaneMachine, workerMachine } from '../engine/api/machines.ts';
import { Refusal } from '../worker/Refusal.ts';
import type { Origin } from '../worker/Run.ts';
import { Run } from '../worker/Run.ts';
import { decodeSnapshot } from '../worker/snapshot.ts';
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

/** The state after the last boot. Tests create the same cluster many times, and loading is faster. */
let lastBoot: { readonly key: string; readonly origin: Origin } | undefined;

/** Returns the state after an equal boot: the last one, or the one that the build has stored. */
function earlierBoot(key: string): Origin | undefined {
  if (lastBoot?.key === key) return lastBoot.origin;
  const stored = join(import.meta.dirname, `booted-${key}.snapshot`);
  return existsSync(stored) ? decodeSnapshot(readFileSync(stored)) : undefined;
}

/** Boots a cluster. Without options it is the cluster that the page opens. */
export function bootDriver(options: ClusterOptions): Driver {
  for (const [name, value] of Object.entries(options)) validate(name, value);
  const { seed = 1, nodes = 3, controlPlanes = 3 } = options;
  const config = {
    seed,
    controlPlanes: Array.from({ length: controlPlanes }, (_, i) => controlPlaneMachine(i)),
    workers: Array.from({ length: nodes }, (_, i) => workerMachine(i)),
    addons: true,
  };
  const key = `${seed}-${controlPlanes}-${nodes}`;
  const run = new Run(config, earlierBoot(key));
  lastBoot = { key, origin: { cluster: run.cluster.save(), commands: [] } };
  return new Driver(run);
}
