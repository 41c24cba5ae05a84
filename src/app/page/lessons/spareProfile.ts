import type { Pace } from '../../../protocol/Pace.ts';
import type { scenarioConfig } from '../../../course/scenarios/scenarios.ts';
import { choosePace } from '../../base/session/choosePace.ts';
import { clusters } from '../../base/session/clusters.ts';
import { session } from '../../base/session/session.ts';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { chooseNamespace, setOpenProfile, useContextOf } from '../../base/stores/contextStore.ts';
import { director } from '../../base/stores/Director.ts';
import { activateFile, dropVerdicts, useEditor } from '../../base/stores/editorStore.ts';
import { LESSON_PROFILE } from '../../base/stores/lessonStore.ts';
import { usePlayback } from '../../base/stores/playback.ts';
import { drawNamespace, select, useView } from '../../base/stores/viewStore.ts';
import { closeWhy } from '../../base/stores/whyStore.ts';
import type { HueList } from '../../base/stores/workloads.ts';
import { savedHues } from '../../base/stores/workloads.ts';
import { resetTerminals } from '../../panels/terminal/resetTerminals.ts';
import { addOwnFile } from './ownFiles.ts';
import { setHuesAside, takeHuesBack } from './switchHues.ts';

/** The visitor's own cluster, pace and file, restored when a lesson or a lecture is left. */
export interface Home {
  readonly profile: string;
  readonly pace: Pace;
  readonly playing: boolean;
  readonly file: number;
}

const isOpen = (name: string): boolean => useContextOf.getState().profile === name;

let drawn = Promise.resolve();

/** The hues of a lesson that waits behind its Background. */
let lessonHues: HueList = [];

/** Resolves once the page no longer has the rows of the cluster that was last left. */
export function newClusterDrawn(): Promise<void> {
  return drawn;
}

/** Drops what belongs to the cluster that is left. A running command must not reach the next one. */
function clearView(changeHues: () => void): void {
  resetTerminals(addOwnFile);
  select('');
  drawNamespace('');
  dropVerdicts();
  closeWhy();
  // Until the next cluster is drawn, the old one would take its hues again.
  drawn = new Promise((resolve) => {
    const stop = useCluster.subscribe(({ epoch }, was) => {
      if (epoch === was.epoch) return;
      stop();
      changeHues();
      resolve();
    });
  });
}

/** Prepares the page for another cluster in a profile. `onLeaving` is called if another profile is open. */
export function clearForProfile(
  name: string,
  onLeaving: (home: Home) => void,
  changeHues: () => void,
): void {
  const { playing } = usePlayback.getState();
  director.pause();
  clearView(changeHues);
  chooseNamespace('default', name);
  if (isOpen(name)) return;
  const { profile } = useContextOf.getState();
  if (profile === LESSON_PROFILE) lessonHues = savedHues().shown;
  onLeaving({ profile, playing, pace: useView.getState().pace, file: useEditor.getState().active });
}

/** Starts a new, paused cluster in a profile, after `clearForProfile`. */
export async function startInProfile(
  name: string,
  config: ReturnType<typeof scenarioConfig>,
): Promise<void> {
  if (isOpen(name)) return void (await session.order({ ask: 'start', config, paused: true }));
  if ((await clusters.list()).some((p) => p.name === name)) await clusters.remove(name);
  await session.order({ ask: 'startProfile', name, config });
  setOpenProfile(name);
}

/** If the profile is open, returns to the visitor's cluster as it was left, and deletes the profile unless it `isKept`. */
export async function leaveProfile(name: string, home: Home, isKept = false): Promise<void> {
  if (!isOpen(name)) return;
  const { profile, pace, playing, file } = home;
  choosePace(pace);
  director.pause();
  clearView(profile === LESSON_PROFILE ? () => setHuesAside(lessonHues) : takeHuesBack);
  if ((await clusters.list()).some((p) => p.name === profile)) await clusters.open(profile);
  else await clusters.start(profile, { controlPlanes: 3, workers: 3 });
  if (!isKept) await clusters.remove(name);
  activateFile(file);
  if (playing) director.play();
}
