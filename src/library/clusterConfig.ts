import type { ClusterConfig } from '../engine/api/ClusterConfig.ts';
import { controlPlaneMachine, workerMachine } from '../engine/api/machines.ts';
import { KUBEADM_SCENARIOS, scenarioConfig } from '../scenarios/scenarios.ts';
import { Refusal } from '../worker/run/Refusal.ts';
import type { ClusterOptions } from './api.ts';

/** The smallest and largest value of each number among the options. */
export const OPTION_RANGES = {
  seed: [0, Number.MAX_SAFE_INTEGER],
  nodes: [0, 1000],
  controlPlanes: [1, 7],
} as const;

/** The values of the option `scenario`. */
export const SCENARIO_NAMES = KUBEADM_SCENARIOS.map((s) => s.id);

function refuse(message: string): never {
  throw new Refusal('BadArgument', message);
}

function validateNumber(name: string, value: unknown): void {
  if (!Object.hasOwn(OPTION_RANGES, name)) {
    const known = [...Object.keys(OPTION_RANGES), 'scenario'].join(', ');
    refuse(`unknown option "${name}"; the options are ${known}`);
  }
  const [min, max] = OPTION_RANGES[name as keyof typeof OPTION_RANGES];
  const valid = Number.isInteger(value) && Number(value) >= min && Number(value) <= max;
  if (!valid && value !== undefined) refuse(`${name} must be a whole number from ${min} to ${max}`);
}

/** Validates options and returns their cluster. `planes` is the default of `controlPlanes`. */
export function clusterConfig(options: ClusterOptions, planes = 3): ClusterConfig {
  const { scenario, ...numbers } = options;
  for (const [name, value] of Object.entries(numbers)) validateNumber(name, value);
  const { seed = 1, nodes, controlPlanes } = numbers;
  if (scenario !== undefined) {
    if (!SCENARIO_NAMES.includes(scenario))
      refuse(`scenario must be one of ${SCENARIO_NAMES.join(', ')}`);
    if (nodes !== undefined || controlPlanes !== undefined)
      refuse('scenario excludes nodes and controlPlanes: a scenario has its own machines');
    return scenarioConfig(scenario, seed);
  }
  return {
    seed,
    controlPlanes: Array.from({ length: controlPlanes ?? planes }, (_, i) =>
      controlPlaneMachine(i),
    ),
    workers: Array.from({ length: nodes ?? 3 }, (_, i) => workerMachine(i)),
    addons: true,
  };
}
