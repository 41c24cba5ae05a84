import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { HandClock } from '../../../tooling/testing/HandClock.ts';
import { pageClock } from '../kit/pageClock.ts';
import { useCluster } from '../stores/clusterStore.ts';
import { dismissFailure, useFailure } from '../stores/failureStore.ts';
import { useTime } from '../stores/timeStore.ts';
import { endRests, repeatAsking } from './repeatAsking.ts';

const seek = (): void => useCluster.setState(({ epoch }) => ({ epoch: epoch + 1 }));
const tick = (unchanged = false): void =>
  useTime.setState(({ now }) => ({ now: now + 1, unchanged }));
const failure = (code: string): Error => Object.assign(new Error(`${code} happened`), { code });

/** Starts to ask a worker whose answers the test gives. */
function start(options?: Parameters<typeof repeatAsking>[2]) {
  const clock = new HandClock();
  pageClock.inject(clock);
  const open: ((answer: string | Promise<string>) => void)[] = [];
  const taken: string[] = [];
  const ask = (): Promise<string> => new Promise((resolve) => open.push(resolve));
  const answer = async (value: string | Error): Promise<void> => {
    open.shift()!(typeof value === 'string' ? value : Promise.reject(value));
    await new Promise(setImmediate);
  };
  return { ...repeatAsking(ask, (a) => taken.push(a), options), clock, open, taken, answer };
}

describe('a repeated question', () => {
  const logged = vi.fn();
  beforeEach(() => {
    dismissFailure();
    vi.spyOn(console, 'error').mockImplementation(logged.mockClear());
  });
  afterEach(() => void vi.restoreAllMocks());

  it('is in flight once, however often it is refreshed', async () => {
    const { refresh, open, answer, taken } = start();
    refresh();
    refresh();
    expect(open).toHaveLength(1);
    await answer('first');
    await answer('second');
    expect([taken, open]).toEqual([['first', 'second'], []]);
  });

  it('rests after an answer by the time that it took, unless it is refreshed', async () => {
    const { refresh, refreshSoon, clock, open, answer } = start({ restMs: (took) => 5 * took });
    clock.pass(100);
    await answer('slow');
    refreshSoon();
    clock.pass(499);
    expect(open).toHaveLength(0);
    clock.pass(1);
    clock.pass(100);
    await answer('slow');
    refresh();
    expect(open).toHaveLength(1);
  });

  it('is asked before the end of its rest for `shown`, if it is due', async () => {
    const { refreshSoon, open, answer } = start({ restMs: 500 });
    await answer('first');
    endRests();
    expect(open).toHaveLength(0);
    refreshSoon();
    endRests();
    await answer('second');
    endRests();
    expect(open).toHaveLength(0);
  });

  it('follows the clock and seeks until it is stopped', async () => {
    const { stop, clock, open, answer, taken } = start({ restMs: 500, followsClock: true });
    await answer('start');
    clock.pass(5000);
    expect(open).toHaveLength(0);
    tick();
    await answer('moved');
    seek();
    stop();
    await answer('late');
    tick();
    clock.pass(5000);
    expect([taken, open]).toEqual([['start', 'moved'], []]);
  });

  it.each([
    { follows: 'the cluster', options: { followsCluster: true }, asked: 0 },
    { follows: 'the clock', options: { followsClock: true }, asked: 1 },
    { follows: 'the clock for now', options: { followsClock: () => true }, asked: 1 },
    { follows: 'the clock at other times', options: { followsClock: () => false }, asked: 0 },
  ])(
    'is asked $asked times if only time passes and it follows $follows',
    async ({ options, asked }) => {
      const { stop, open, answer } = start(options);
      await answer('start');
      tick(true);
      expect(open).toHaveLength(asked);
      // A command may change the cluster before the clock has moved.
      useTime.setState({ unchanged: false });
      expect(open).toHaveLength(1);
      stop();
    },
  );

  it('is asked again in silence after a seek, and when the cluster was replaced', async () => {
    const { answer, taken } = start();
    seek();
    await answer('before the seek');
    await answer(failure('Left'));
    await answer('present');
    expect([taken, useFailure.getState(), logged.mock.calls]).toEqual([['present'], '', []]);
  });

  it('reports any other error once, and goes on', async () => {
    const { refresh, answer, taken } = start();
    await answer(failure('BadArgument'));
    expect(useFailure.getState()).toBe('BadArgument happened');
    dismissFailure();
    refresh();
    await answer(failure('BadArgument'));
    refresh();
    await answer('mended');
    expect([taken, useFailure.getState(), logged.mock.calls.length]).toEqual([['mended'], '', 1]);
  });
});
