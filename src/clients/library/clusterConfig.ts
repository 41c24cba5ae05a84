import type { ClusterConfig } from '../../engine/api/ClusterConfig.ts';
import { controlPlaneMachine, workerMachine } from '../../engine/api/machines.ts';
import { KUBEADM_SCENARIOS, MIXED, scenarioConfig } from '../../course/scenarios/scenarios.ts';
import { Refusal } from '../../worker/run/Refusal.ts';
import type { ClusterOptions, NodeDescription } from './api.ts';
import { NodeError } from '../../engine/api/nodes/NodeError.ts';
import { tryNodes } from '../../engine/api/nodes/readNodes.ts';

/** The smallest and largest value of each number among the options. */
export const OPTION_RANGES = {
  seed: [0, Number.MAX_SAFE_INTEGER],
  nodes: [0, 1000],
  controlPlanes: [1, 7],
} as const;

/** The values of the option `scenario`. */
export const SCENARIO_NAMES = [...KUBEADM_SCENARIOS, MIXED].map((s) => s.id);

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

/** Whether the option `nodes` describes the workers, instead of counting them. */
export function isDescribed(nodes: ClusterOptions['nodes']): nodes is readonly NodeDescription[] {
  return Array.isArray(nodes);
}

/** Validates options and returns their cluster. `planes` is the default of `controlPlanes`. */
export function clusterConfig(options: ClusterOptions, planes = 3): ClusterConfig {
  const { scenario, nodes, ...numbers } = options;
  const [count, described] = isDescribed(nodes) ? [0, nodes] : [nodes];
  validateNumber('nodes', count);
  for (const [name, value] of Object.entries(numbers)) validateNumber(name, value);
  const { seed = 1, controlPlanes } = numbers;
  if (scenario !== undefined) {
    if (!SCENARIO_NAMES.includes(scenario))
      refuse(`scenario must be one of ${SCENARIO_NAMES.join(', ')}`);
    if (nodes !== undefined || controlPlanes !== undefined)
      refuse('scenario excludes nodes and controlPlanes: a scenario has its own machines');
    return scenarioConfig(scenario, seed);
  }
  const usual = {
    seed,
    controlPlanes: Array.from({ length: controlPlanes ?? planes }, (_, i) =>
      controlPlaneMachine(i),
    ),
    workers: Array.from({ length: count ?? 3 }, (_, i) => workerMachine(i)),
    addons: true,
  };
  const config = tryNodes(usual, described);
  return config instanceof NodeError ? refuse(config.message) : config;
}
