import { beforeEach, expect, it, vi } from 'vitest';
import { session } from '../../base/session/session.ts';
import { usePlayback } from '../../base/stores/playback.ts';
import { useTime } from '../../base/stores/timeStore.ts';
import { holdMoment } from './holdMoment.ts';

vi.mock('../../base/session/session.ts', () => ({
  session: { order: () => Promise.resolve(5) },
}));
vi.mock('../../base/stores/Director.ts', () => ({
  director: {
    play: () => usePlayback.setState({ playing: true }),
    pause: () => usePlayback.setState({ playing: false }),
  },
}));

beforeEach(() => {
  vi.useFakeTimers();
  return () => vi.useRealTimers();
});

function showTime(now: number): void {
  Object.assign(session, { now });
  useTime.setState({ now });
}

it.each([4000, 6000])('ends when the clock moves from 5000 to %i', async (now) => {
  const { signal } = holdMoment(5000);
  await Promise.resolve();
  showTime(5002);
  expect(signal.aborted).toBe(false);
  showTime(now);
  expect(signal.aborted).toBe(true);
});

it('resumes the cluster after the last hold, at the latest at the time limit', async () => {
  usePlayback.setState({ playing: true });
  const [first, second] = [holdMoment(5000), holdMoment(5000)];
  first.abort();
  await vi.advanceTimersByTimeAsync(29_999);
  expect(usePlayback.getState().playing).toBe(false);
  await vi.advanceTimersByTimeAsync(1);
  expect(second.signal.aborted).toBe(true);
  expect(usePlayback.getState().playing).toBe(true);
});
