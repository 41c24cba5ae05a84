import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { connectSession } from '../../../tooling/testing/connectSession.ts';
import { HandClock } from '../../../tooling/testing/HandClock.ts';
import { pageClock } from '../../base/kit/pageClock.ts';
import { usePlayback } from '../../base/stores/playback.ts';
import { useTime } from '../../base/stores/timeStore.ts';
import { holdMoment } from './holdMoment.ts';

const clock = new HandClock();
pageClock.inject(clock);
const { reportTime } = connectSession(undefined, { now: () => 5 });

async function pass(ms: number): Promise<void> {
  clock.pass(ms);
  await nextTurn();
}

function showTime(now: number): void {
  reportTime(now);
  useTime.setState({ now });
}

it.each([4000, 6000])('ends when the clock moves from 5000 to %i', async (now) => {
  const { signal } = holdMoment(5000);
  await nextTurn();
  showTime(5002);
  expect(signal.aborted).toBe(false);
  showTime(now);
  expect(signal.aborted).toBe(true);
});

it('resumes the cluster after the last hold, at the latest at the time limit', async () => {
  usePlayback.setState({ playing: true });
  const [first, second] = [holdMoment(5000), holdMoment(5000)];
  first.abort();
  await pass(29_999);
  expect(usePlayback.getState().playing).toBe(false);
  await pass(1);
  expect(second.signal.aborted).toBe(true);
  expect(usePlayback.getState().playing).toBe(true);
});
