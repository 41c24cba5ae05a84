import { afterEach, expect, it, vi } from 'vitest';
import { moveOn } from './moveOn.ts';
import type { Track } from './useTrack.ts';

const clock = vi.hoisted(() => ({ now: 0, running: false, tick: (): void => undefined }));
vi.mock('../../base/stores/timeStore.ts', () => ({ readTime: () => clock }));
vi.mock('../../base/stores/onSeconds.ts', () => ({
  onSeconds: (tick: () => void) => {
    clock.tick = tick;
    return () => undefined;
  },
}));
afterEach(() => void vi.restoreAllMocks());

/** Moves a track of 20 px a second that was drawn two seconds ago. */
function move({ running = true, reduced = false, spots = 0 }) {
  Object.assign(clock, { now: 2e6, running });
  vi.stubGlobal('window', { devicePixelRatio: 1, matchMedia: () => ({ matches: reduced }) });
  const realTime = vi.spyOn(performance, 'now').mockReturnValue(0);
  const cancel = vi.fn<() => void>();
  const animate = vi.fn<(frames: object[], o: object) => object>(() => ({ cancel }));
  const el = { style: { transform: 'old' }, animate };
  const track = {
    width: 600,
    pxPerUs: 20e-6,
    spots: Array.from({ length: spots }),
  } as unknown as Track;
  return { ...el, cancel, realTime, stop: moveOn(el as unknown as HTMLElement, track, 0) };
}

it.each([
  ['a paused clock', { running: false }, 'translateX(-40px)'],
  ['reduced motion', { reduced: true }, 'translateX(-40px)'],
  ['a story', { spots: 1 }, ''],
])('does not animate with %s', (_, options, transform) => {
  const { style, animate } = move(options);
  expect([style.transform, animate.mock.calls]).toEqual([transform, []]);
});

it('keeps its animation while it follows the clock, and starts another when the clock is faster', () => {
  const { animate, cancel, realTime, stop } = move({});
  const after = (ms: number, us: number): void => {
    realTime.mockReturnValue(ms);
    clock.now = us;
    clock.tick();
  };
  after(1000, 3e6);
  after(2000, 22e6);
  expect(animate.mock.calls).toMatchObject([
    [[{ transform: 'translateX(-40px)' }, {}], { duration: expect.closeTo(30_000) }],
    [[{ transform: 'translateX(-440px)' }, {}], { duration: expect.closeTo(3000) }],
  ]);
  stop();
  expect(cancel).toHaveBeenCalledTimes(2);
});
