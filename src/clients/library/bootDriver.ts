import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ClusterConfig } from '../../engine/api/ClusterConfig.ts';
import { forgetKinds } from '../kubectl/resources/customKinds.ts';
import type { Origin } from '../../worker/run/Run.ts';
import { Run } from '../../worker/run/Run.ts';
import { decodeSnapshot } from '../../worker/run/snapshot.ts';
import type { ClusterOptions } from './api.ts';
import { clusterConfig, isDescribed } from './clusterConfig.ts';
import { Driver } from './Driver.ts';
import { earlierBoot, keepBoot } from './earlierBoots.ts';

/** Returns the state after the boot, if the build has stored it. */
function storedBoot(options: ClusterOptions, config: ClusterConfig): Origin | undefined {
  if (options.scenario !== undefined || isDescribed(options.nodes)) return undefined;
  const size = `${config.controlPlanes.length}-${config.workers.length}`;
  const file = join(import.meta.dirname, `booted-${config.seed}-${size}.snapshot`);
  return existsSync(file) ? decodeSnapshot(readFileSync(file)) : undefined;
}

/** Boots a cluster. Without options it is the cluster that the page opens. */
export function bootDriver(options: ClusterOptions): Driver {
  const config = clusterConfig(options);
  const earlier = earlierBoot(config);
  const run = new Run(config, earlier ?? storedBoot(options, config));
  if (!earlier) keepBoot(run.cluster);
  forgetKinds();
  return new Driver(run);
}
