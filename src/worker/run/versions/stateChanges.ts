import type { ClusterKeyframe } from '../../../engine/Cluster.ts';
import type { SavedActor } from '../../../engine/sim/ActorSaves.ts';
import type { SavedState } from '../../../engine/sim/state.ts';
import { convertScripts } from './convertScripts.ts';
import { partsOf1 } from './partsOf1.ts';
import { addCpuCounters } from './addCpuCounters.ts';
import { addDiskAndServers } from './addDiskAndServers.ts';
import type { ClusterConfig } from '../../../engine/api/ClusterConfig.ts';
import { keepFilesVisible } from './keepFilesVisible.ts';
import { keepWebhooksUncalled } from './keepWebhooksUncalled.ts';
import { markLenient } from './markLenient.ts';
import { startSizeLimit } from './startSizeLimit.ts';

/**
 * Turns the saved state of one part (`kubelet`, `images`) into that of the next version. Returns
 * the same record for parts that did not change.
 */
type StateChange = (
  program: string,
  part: string,
  state: SavedState,
  /** Returns another part of the same process, before this change. */
  partOf: (name: string) => SavedState,
) => SavedState;

/**
 * Migrations of the processes' saved state, oldest first; the first converts version 1 to 2. A new
 * field or part needs none, because it starts with the value of a fresh process.
 */
const CHANGES: readonly StateChange[] = [
  addDiskAndServers,
  convertScripts,
  addCpuCounters,
  markLenient,
  keepFilesVisible,
  keepWebhooksUncalled,
  startSizeLimit,
];

/** Version of the state that the engine saves now. */
export const STATE_VERSION = CHANGES.length + 1;

/** The version that 1.1.0 saved. */
const LAST_LENIENT_VERSION = 3;

/** The version that 1.4 saved. */
const LAST_UNCALLED_VERSION = 6;

/**
 * Returns the configuration of a cluster that was saved at a time. The containers of 1.1.0 keep
 * running, and the webhooks of 1.4 are not called.
 */
export function presentConfig(config: ClusterConfig, from: number, until: number): ClusterConfig {
  if (from > LAST_UNCALLED_VERSION) return config;
  const lenient = from <= LAST_LENIENT_VERSION && { strictFrom: until + 1 };
  return { ...config, ...lenient, webhooksFrom: until };
}

function changed(
  program: string,
  saved: SavedActor,
  from: number,
  changes: readonly StateChange[],
): SavedActor {
  const names = saved.names ?? partsOf1(program);
  const parts = changes.slice(from - 1).reduce((before, change) => {
    const partOf = (name: string): SavedState => before[names.indexOf(name)]!;
    return before.map((state, i) => change(program, names[i]!, state, partOf));
  }, saved.parts);
  return { ...saved, names, parts };
}

/** Migrates a cluster's state of an earlier version to the present one. */
export function presentState(
  k: ClusterKeyframe,
  from: number,
  changes: readonly StateChange[] = CHANGES,
): ClusterKeyframe {
  if (from === changes.length + 1 && k.sim.actors[0]?.saved?.names) return k;
  const actors = k.sim.actors.map(({ name, saved }) => {
    const program = name.slice(name.indexOf('/') + 1);
    return { name, saved: saved && changed(program, saved, from, changes) };
  });
  return { ...k, sim: { ...k.sim, actors } };
}
