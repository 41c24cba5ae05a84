import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { forgetKinds } from '../kubectl/resources/customKinds.ts';
import type { Origin } from '../worker/run/Run.ts';
import { Run } from '../worker/run/Run.ts';
import { decodeSnapshot } from '../worker/run/snapshot.ts';
import type { ClusterOptions } from './api.ts';
import { clusterConfig, isDescribed } from './clusterConfig.ts';
import { Driver } from './Driver.ts';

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
  const config = clusterConfig(options);
  const workers = isDescribed(options.nodes)
    ? createHash('sha256').update(JSON.stringify(config.workers)).digest('hex')
    : config.workers.length;
  const size = `${config.controlPlanes.length}-${workers}`;
  const key = `${config.seed}-${options.scenario ?? size}`;
  const run = new Run(config, earlierBoot(key));
  lastBoot = { key, origin: { cluster: run.cluster.save(), commands: [] } };
  forgetKinds();
  return new Driver(run);
}
