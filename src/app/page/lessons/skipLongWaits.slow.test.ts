import { expect, it, onTestFinished, vi } from 'vitest';
import type { TaskStatus } from '../../../course/lessons/Attempt.ts';
import { HandClock } from '../../../tooling/testing/HandClock.ts';
import { pageClock } from '../../base/kit/pageClock.ts';
import { setPlaying } from '../../base/stores/playback.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { usePlayer } from './playerStore.ts';
import { skipLongWaits } from './skipLongWaits.ts';

const past = vi.hoisted(() => ({ inPast: false }));
vi.mock('../../panels/keep/tab.ts', () => ({ readTab: () => ({ visit: '' }) }));
vi.mock('../../base/stores/Director.ts', () => ({ director: {} }));
vi.mock('../curriculum/progress.ts', () => ({ ATTEMPTS_KEY: '', isOfCurrentLearner: vi.fn() }));
vi.mock('../../base/stores/clusterStore.ts', async (original) => ({
  ...(await original<object>()),
  readCluster: () => ({ past }),
}));

type Phase = TaskStatus['phase'];

const statusOf = (phase: Phase): TaskStatus => ({ index: 0, phase, vars: {} });
const enter = (phase: Phase): void => usePlayer.setState({ status: statusOf(phase) });

function runNormally(): void {
  past.inPast = false;
  setPlaying(true);
  useView.setState({ pace: 1 });
  usePlayer.setState({ solving: false, forwarding: false });
}

function beginWait(isWatched = false) {
  const clock = new HandClock();
  const forward = vi.fn<Parameters<typeof skipLongWaits>[0]>();
  pageClock.inject(clock);
  runNormally();
  onTestFinished(skipLongWaits(forward, () => isWatched));
  enter('waiting');
  return { clock, forward };
}

it('skips a wait after eight seconds, until it ends or the learner pauses', () => {
  const { clock, forward } = beginWait();
  clock.pass(7999);
  enter('holding');
  expect(forward).not.toHaveBeenCalled();
  clock.pass(1);
  const [goesOn] = forward.mock.lastCall!;
  const phases = ['open', 'waiting', 'holding', 'stuck', 'done'] as const;
  expect(phases.filter((phase) => goesOn(statusOf(phase)))).toEqual(['waiting', 'holding']);
  setPlaying(false);
  expect(goesOn(statusOf('waiting'))).toBe(false);
});

it('counts from the start again after a wait was interrupted', () => {
  const { clock, forward } = beginWait();
  clock.pass(7000);
  enter('open');
  enter('holding');
  clock.pass(7000);
  expect(forward).not.toHaveBeenCalled();
  clock.pass(1000);
  expect(forward).toHaveBeenCalledOnce();
});

it.each<[string, () => unknown]>([
  ['the clock is paused', () => setPlaying(false)],
  ['the past is shown', () => (past.inPast = true)],
  ['the pace is Story', () => useView.setState({ pace: 'story' })],
  ['the solution runs', () => usePlayer.setState({ solving: true })],
  ['the learner fast-forwards', () => usePlayer.setState({ forwarding: true })],
])('skips nothing while %s', (_, begin) => {
  const { clock, forward } = beginWait();
  begin();
  clock.pass(60_000);
  expect(forward).not.toHaveBeenCalled();
  runNormally();
  clock.pass(8000);
  expect(forward).toHaveBeenCalledOnce();
});

it('never skips a task that is solved by watching', () => {
  const { clock, forward } = beginWait(true);
  clock.pass(60_000);
  expect(forward).not.toHaveBeenCalled();
});
