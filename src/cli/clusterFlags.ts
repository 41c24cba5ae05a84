import { goDuration } from '../go/duration.ts';
import type { ClusterOptions } from '../library/api.ts';
import { OPTION_RANGES } from '../library/bootDriver.ts';
import { integerFlag, UsageError } from './Subcommand.ts';

const DAY_US = 86_400e6;

/** The flags that choose a cluster, for `parseFlags`. */
export const CLUSTER_FLAGS = {
  seed: { type: 'string' },
  nodes: { type: 'string' },
  'control-planes': { type: 'string' },
} as const;

/** Their lines of `--help`. */
export const CLUSTER_USAGE = `  --seed N             Seed of all random choices (default: 1)
  --nodes N            Workers with 4 CPUs and 8Gi each, up to 1000 (default: 3)
  --control-planes N   Control-plane nodes, 1 to 7 (default: 3)`;

/** Converts the values of `CLUSTER_FLAGS`. */
export function clusterOptions(
  values: Partial<Record<keyof typeof CLUSTER_FLAGS, string>>,
): ClusterOptions {
  return {
    seed: integerFlag('--seed', values.seed, ...OPTION_RANGES.seed),
    nodes: integerFlag('--nodes', values.nodes, ...OPTION_RANGES.nodes),
    controlPlanes: integerFlag(
      '--control-planes',
      values['control-planes'],
      ...OPTION_RANGES.controlPlanes,
    ),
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
