import revision from 'virtual:engine-revision';
import type { Results } from '../../../protocol/orders.ts';
import { podDifferences } from '../../../protocol/PodOutline.ts';
import { ALL_SCENARIOS, scenarioConfig } from '../../../course/scenarios/scenarios.ts';
import { writeSelection } from '../../base/link/selection.ts';
import type { SharedRun, ShareProblem } from '../../base/link/shareCode.ts';
import { decodeShare, ShareError } from '../../base/link/shareCode.ts';
import { reportNoRoom } from '../../base/session/reportNoRoom.ts';
import { session } from '../../base/session/session.ts';
import { useContextOf } from '../../base/stores/contextStore.ts';
import { director } from '../../base/stores/Director.ts';
import { outdateOldHop } from '../../base/stores/outdatedHop.ts';
import { setPlaying } from '../../base/stores/playback.ts';
import { setProblems, suggestProblem } from '../../base/stores/problemStore.ts';
import { useTime } from '../../base/stores/timeStore.ts';
import { adoptHues } from '../../base/stores/workloads.ts';
import { noteClusterWork, scripted } from '../../base/stores/workStore.ts';
import { OpenVisit } from '../keep/OpenVisit.ts';
import { setClusterAside } from '../keep/setAside.ts';
import { withBareReads } from './history.ts';
import { showRunFiles } from './sharedFiles.ts';
import { setShareState, useShare } from './shareStore.ts';
import { wasLeft } from '../../base/stores/failureStore.ts';
import { withNodes } from '../../../engine/api/nodes/readNodes.ts';
import type { Counterparts } from '../../../engine/api/counterparts.ts';
import { withCounterparts } from '../../../engine/api/counterparts.ts';
import { markedRelease, withStoredVersion } from '../../../protocol/earlierWork.ts';
import { showChangedBehavior } from '../../base/stores/changedBehavior.ts';
import { screenOfUrl } from '../../base/link/screenUrl.ts';
import { navigate } from '../../base/screen/navigate.ts';
import type { Screen } from '../../base/screen/Screen.ts';

function inputOf({ scenario, nodes, seed, version, commands, until }: SharedRun) {
  const config = withStoredVersion(withNodes(scenarioConfig(scenario, seed), nodes), version);
  return { config, commands, until };
}

/** A run that this engine has shared may have been started by an earlier one. */
function isFromOtherEngine({ engine, commands }: SharedRun): boolean {
  return engine !== revision || commands.some(({ foreign }) => foreign);
}

/** Selects and opens the counterparts of the Pods that were on screen, and returns all counterparts. */
async function showCounterparts(screen: Partial<Screen>): Promise<Counterparts> {
  const { select = '', show = 'diagram', subject = '' } = screen;
  const text = `${select} ${subject}`;
  const known = await session.order({ ask: 'counterparts', text, existed: true });
  const names = await session.order({ ask: 'counterparts', text: JSON.stringify(screen), known });
  const present = withCounterparts({ select, subject }, names);
  if (present.subject !== subject) navigate({ show, subject: present.subject });
  if (present.select !== select) navigate({ select: present.select });
  return names;
}

async function compare(
  run: SharedRun,
  { at, hash, changed }: NonNullable<Results['start']>,
  screen: Partial<Screen>,
): Promise<void> {
  showChangedBehavior(changed);
  if (run.hash === '') return setShareState({ is: 'filesOnly' });
  if (at < run.until.at) return setShareState({ is: 'stopped', at, until: run.until.at });
  if (hash === run.hash) {
    showCaption(run);
    return setShareState({ is: run.isExperiment ? 'continued' : 'same', at });
  }
  const [hop, replayed, misses, names] = await Promise.all([
    correspondingHop(run),
    session.order({ ask: 'podOutline' }),
    session.order({ ask: 'missedCommands' }),
    showCounterparts(screen),
  ]);
  showCaption({ ...run, hop, until: { ...run.until, at } });
  const pods = run.pods && replayed && podDifferences(run.pods, replayed);
  const cause = isFromOtherEngine(run) ? 'otherVersion' : 'unknown';
  setShareState({ is: 'differs', cause, pods, names, misses });
}

/** Gives the caption what the sender's had, once the page has drawn the shared moment. */
function showCaption({ hop, problem, until }: SharedRun): void {
  const show = async (): Promise<void> => {
    if (useTime.getState().now !== until.at) return;
    stop();
    if (hop) await director.select(hop.root, hop.n);
    outdateOldHop();
    if (!problem) return;
    setProblems(await session.order({ ask: 'problems' }));
    suggestProblem(problem);
  };
  const stop = useTime.subscribe(() => void show());
  void show();
}

/** A story's root follows the sequence number of its command, which another engine counts differently. */
async function correspondingHop({ hop, commands }: SharedRun): Promise<SharedRun['hop']> {
  if (!hop) return undefined;
  const index = commands.findIndex(({ seq }) => seq + 1 === hop.root);
  const command = (await session.order({ ask: 'input' })).commands[index];
  return command && { ...hop, root: command.seq + 1 };
}

/** Starts the run's cluster, replays it up to its moment and pauses. */
async function repeat(run: SharedRun, screen: Partial<Screen>): Promise<void> {
  setPlaying(false);
  const state = { is: 'repeating', until: run.until.at } as const;
  setShareState(state);
  const input = inputOf(run);
  const byTime = isFromOtherEngine(run);
  const [{ config }, release] = [input, markedRelease(run)];
  try {
    const end = await session.order({ ask: 'start', config, input, byTime, release });
    await compare(run, end!, screen);
  } finally {
    // Another cluster can take the place of the replay, or another replay.
    if (useShare.getState().state === state) setShareState({ is: 'none' });
  }
}

function broken(problem: ShareProblem | 'scenario', detail: string): void {
  setShareState({ is: 'broken', problem, detail, stays: session.now > 0 });
}

/** A file that the user opens is their work. What a link opens is only watched. */
function noteOpened(file: string | undefined): void {
  if (file !== undefined) noteClusterWork(useContextOf.getState().profile, file);
  else if (OpenVisit.current) OpenVisit.current.isLinked = true;
}

/**
 * Opens a share code, from a link or a `file`, in place of the current run, which is kept. If it is
 * unreadable, shows the reason, changes nothing and returns false.
 */
export async function openShared(code: string, file?: string): Promise<boolean> {
  let run: SharedRun;
  try {
    run = await decodeShare(code);
  } catch (error) {
    if (!(error instanceof ShareError)) throw error;
    broken(error.problem, error.message);
    return false;
  }
  if (!ALL_SCENARIOS.some((s) => s.id === run.scenario)) {
    broken('scenario', run.scenario);
    return false;
  }
  const undo = setClusterAside(file === undefined);
  if (!undo) return false;
  const folder = scripted(() => showRunFiles(run));
  run = { ...run, commands: withBareReads(run.commands, (name) => [folder + name]) };
  adoptHues(run.hues);
  noteOpened(file);
  const linked = file === undefined && screenOfUrl(window.location);
  void repeat(run, { ...linked, select: run.selected }).catch((error: unknown) => {
    if (wasLeft(error)) return;
    if (!reportNoRoom(error)) throw error;
    undo();
    setPlaying(useTime.getState().running);
  });
  writeSelection(run.selected);
  return true;
}

/** Opens a snapshot, paused, in place of the current cluster, which is kept. If it is unreadable, rejects and changes nothing. */
export async function openSnapshot(bytes: Uint8Array, file: string): Promise<void> {
  const undo = setClusterAside();
  if (!undo) return;
  const changed = await session.order({ ask: 'restore', bytes }).catch((error: unknown) => {
    undo();
    throw error;
  });
  showChangedBehavior(changed);
  noteOpened(file);
  setPlaying(false);
  writeSelection('');
  setShareState({ is: 'snapshot', at: (await session.order({ ask: 'now' })) * 1000 });
}
