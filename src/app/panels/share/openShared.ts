import revision from 'virtual:engine-revision';
import { ALL_SCENARIOS, scenarioConfig } from '../../../scenarios/scenarios.ts';
import { writeSelection } from '../../base/link/selection.ts';
import type { SharedRun, ShareProblem } from '../../base/link/shareCode.ts';
import { decodeShare, ShareError } from '../../base/link/shareCode.ts';
import { reportNoRoom } from '../../base/session/reportNoRoom.ts';
import { session } from '../../base/session/session.ts';
import { director } from '../../base/stores/Director.ts';
import { setPlaying } from '../../base/stores/playback.ts';
import { useTime } from '../../base/stores/timeStore.ts';
import { showRunFiles } from './sharedFiles.ts';
import { setShareState } from './shareStore.ts';

function inputOf(run: SharedRun) {
  const { scenario, seed, commands, until } = run;
  return { config: scenarioConfig(scenario, seed), commands, until };
}

async function compare(run: SharedRun, divergedAt: number): Promise<void> {
  const [ours, at] = await Promise.all([
    session.order({ ask: 'hash' }),
    session.order({ ask: 'now' }),
  ]);
  const until = run.until.at;
  if (at * 1000 < until) return setShareState({ is: 'stopped', at: at * 1000, until });
  if (ours === run.hash) {
    selectHop(run);
    return setShareState({ is: 'same', at: until });
  }
  setShareState({ is: 'differs', from: divergedAt, theirs: run.engine, ours: revision });
}

/** Selects the shared hop once the page has drawn the shared moment. */
function selectHop({ hop, until }: SharedRun): void {
  if (!hop) return;
  const select = (): void => {
    if (useTime.getState().now !== until.at) return;
    stop();
    void director.select(hop.root, hop.n);
  };
  const stop = useTime.subscribe(select);
  select();
}

/** Starts the run's cluster, replays it up to its moment and pauses. */
async function repeat(run: SharedRun): Promise<void> {
  setPlaying(false);
  setShareState({ is: 'repeating', until: run.until.at });
  const input = inputOf(run);
  const byTime = run.engine !== revision;
  const { config } = input;
  const { divergedAt } = await session.order({ ask: 'start', config, input, byTime });
  await compare(run, divergedAt);
}

function broken(problem: ShareProblem | 'scenario', detail: string): void {
  setShareState({ is: 'broken', problem, detail, stays: session.now > 0 });
}

/**
 * Opens a share code in place of the current run. If it is unreadable, shows the reason, changes
 * nothing and returns false.
 */
export async function openShared(code: string): Promise<boolean> {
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
  showRunFiles(run);
  void repeat(run).catch((error: unknown) => {
    if (!reportNoRoom(error)) throw error;
    setShareState({ is: 'none' });
    setPlaying(useTime.getState().running);
  });
  writeSelection(run.selected);
  return true;
}

/** Opens a snapshot in place of the current cluster, paused. If it is unreadable, rejects and changes nothing. */
export async function openSnapshot(bytes: Uint8Array): Promise<void> {
  await session.order({ ask: 'restore', bytes });
  setPlaying(false);
  writeSelection('');
  setShareState({ is: 'snapshot', at: (await session.order({ ask: 'now' })) * 1000 });
}
