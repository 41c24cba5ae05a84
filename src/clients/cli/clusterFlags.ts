import { goDuration } from '../../engine/go/duration.ts';
import type { ClusterOptions } from '../library/api.ts';
import { clusterConfig, OPTION_RANGES, SCENARIO_NAMES } from '../library/clusterConfig.ts';
import { integerFlag, UsageError } from './Subcommand.ts';
import { NodeError } from '../../engine/api/nodes/NodeError.ts';
import { readNodes, tryNodes } from '../../engine/api/nodes/readNodes.ts';

const DAY_US = 86_400e6;

/** The flags that choose a cluster, for `parseFlags`. */
export const CLUSTER_FLAGS = {
  seed: { type: 'string' },
  nodes: { type: 'string' },
  'control-planes': { type: 'string' },
  scenario: { type: 'string' },
} as const;

/** Their lines of `--help`. */
export const CLUSTER_USAGE = `  --seed N             Seed of all random choices (default: 1)
  --nodes N            Workers with 4 CPUs and 8Gi each, up to 1000 (default: 3)
  --nodes LIST         Or describe each worker: 'name=small,cpu=2;name=big,cpu=8,label=disk=ssd'
  --control-planes N   Control-plane nodes, 1 to 7 (default: 3)
  --scenario NAME      In place of these: mixed, playground, or spare, bare or old for kubeadm`;

function nodesFlag(value: string | undefined, controlPlanes?: number): ClusterOptions['nodes'] {
  if (!value?.includes('=')) return integerFlag('--nodes', value, ...OPTION_RANGES.nodes);
  const config = tryNodes(clusterConfig({ controlPlanes }), value);
  if (config instanceof NodeError) throw new UsageError(`--${config.message}`);
  return readNodes(value);
}

/** Converts the values of `CLUSTER_FLAGS`. */
export function clusterOptions(
  values: Partial<Record<keyof typeof CLUSTER_FLAGS, string>>,
): ClusterOptions {
  const { scenario } = values;
  if (scenario !== undefined && !SCENARIO_NAMES.includes(scenario))
    throw new UsageError(
      `--scenario must be one of ${SCENARIO_NAMES.join(', ')}, not "${scenario}"`,
    );
  if (scenario !== undefined && (values.nodes ?? values['control-planes']) !== undefined)
    throw new UsageError(
      '--scenario excludes --nodes and --control-planes: it has its own machines',
    );
  const controlPlanes = integerFlag(
    '--control-planes',
    values['control-planes'],
    ...OPTION_RANGES.controlPlanes,
  );
  return {
    scenario: scenario as ClusterOptions['scenario'],
    seed: integerFlag('--seed', values.seed, ...OPTION_RANGES.seed),
    nodes: nodesFlag(values.nodes, controlPlanes),
    controlPlanes,
  };
}

/** Parses the value of a flag as a duration of up to a day and returns µs. */
export function durationFlag(flag: string, value: string): number {
  const us = goDuration(value);
  if (us !== undefined && us >= 0 && us <= DAY_US) return us;
  throw new UsageError(
    `${flag} must be a duration of up to 24h, such as 90s or 2m, not "${value}"`,
  );
}
