import type { ClusterKeyframe } from '../../../engine/Cluster.ts';
import type { SavedActor } from '../../../engine/sim/ActorSaves.ts';
import type { SavedState } from '../../../engine/sim/state.ts';
import { convertScripts } from './convertScripts.ts';
import { partsOf1 } from './partsOf1.ts';
import { addCpuCounters } from './addCpuCounters.ts';
import { addDiskAndServers } from './addDiskAndServers.ts';
import type { ClusterConfig } from '../../../engine/api/ClusterConfig.ts';
import { keepFilesVisible } from './keepFilesVisible.ts';
import { numberConnections } from './numberConnections.ts';
import { publishAuthority } from './publishAuthority.ts';
import type { Machine, SavedProcess } from './SavedProcess.ts';
import { recordSeconds } from './recordSeconds.ts';
import { renewManifests } from './renewManifests.ts';
import { renewServers } from './renewServers.ts';
import { startSizeLimit } from './startSizeLimit.ts';
import { storeVersion } from './storeVersion.ts';
import type { EarlierMarks, EarlierRelease } from '../../../protocol/earlierWork.ts';
import { withStoredVersion } from '../../../protocol/earlierWork.ts';

/**
 * Turns the saved state of one part (`kubelet`, `images`) into that of the next version. Returns
 * the same record for parts that did not change.
 */
type StateChange = (
  program: string,
  part: string,
  state: SavedState,
  process: SavedProcess,
) => SavedState;

/** Takes the place of a migration whose fields nothing reads anymore. */
const unchanged: StateChange = (_program, _part, state) => state;

/**
 * Migrations of the processes' saved state, oldest first; the first converts version 1 to 2. A new
 * field or part needs none, because it starts with the value of a fresh process.
 */
const CHANGES: readonly StateChange[] = [
  addDiskAndServers,
  convertScripts,
  addCpuCounters,
  unchanged,
  keepFilesVisible,
  unchanged,
  startSizeLimit,
  publishAuthority,
  renewManifests,
  renewServers,
  storeVersion,
  numberConnections,
  recordSeconds,
];

/** Version of the state that the engine saves now. */
export const STATE_VERSION = CHANGES.length + 1;

/** The versions that 1.1.0 and 1.4 saved. */
const VERSION_OF = { '1.1': 3, '1.4': 6 };

type SavedConfig = ClusterConfig & EarlierMarks;

/** Returns the release under whose rules a cluster has run, given the version of its saved state. */
export function releaseOf(config: SavedConfig, from: number): EarlierRelease | undefined {
  if (from <= VERSION_OF['1.1'] || config.strictFrom) return '1.1';
  return from <= VERSION_OF['1.4'] || config.webhooksFrom ? '1.4' : undefined;
}

/** Returns a saved configuration as this version has it. */
export function presentConfig(saved: SavedConfig): ClusterConfig {
  const { strictFrom: _, webhooksFrom: __, ...config } = saved;
  return withStoredVersion(config, config.version);
}

function changed(
  program: string,
  saved: SavedActor,
  machine: Machine,
  changes: readonly StateChange[],
): SavedActor {
  const names = saved.names ?? partsOf1(program);
  const parts = changes.reduce((before, change) => {
    const partOf = (name: string): SavedState => before[names.indexOf(name)]!;
    return before.map((state, i) => change(program, names[i]!, state, { partOf, machine }));
  }, saved.parts);
  return { ...saved, names, parts };
}

/** Migrates a cluster's state of an earlier version to the present one. */
export function presentState(
  k: ClusterKeyframe,
  config: ClusterConfig,
  from: number,
  changes: readonly StateChange[] = CHANGES,
): ClusterKeyframe {
  if (from === changes.length + 1 && k.sim.actors[0]?.saved?.names) return k;
  const actors = k.sim.actors.map(({ name, saved }) => {
    const program = name.slice(name.indexOf('/') + 1);
    const machine = { config, name: name.slice(0, name.indexOf('/')) };
    return { name, saved: saved && changed(program, saved, machine, changes.slice(from - 1)) };
  });
  return { ...k, sim: { ...k.sim, actors } };
}
