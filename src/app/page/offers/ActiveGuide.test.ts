import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { HandClock } from '../../../tooling/testing/HandClock.ts';
import { KeyWindow } from '../../../tooling/testing/KeyWindow.ts';
import { closeOnEscape } from '../../base/kit/escapeStack.ts';
import { pageClock } from '../../base/kit/pageClock.ts';
import { director } from '../../base/stores/Director.ts';
import type { Scene } from '../../base/stores/Scene.ts';
import { useScene } from '../../base/stores/sceneStore.ts';
import { ActiveGuide } from './ActiveGuide.ts';

const OFFERS: Scene = {
  kind: 'offers',
  beats: [{ name: 'story:idle', caption: 'story:idle', params: {}, ms: 0 } as const],
  staysWhile: () => true,
};

const clock = new HandClock();
const page = new KeyWindow();
let guide: ActiveGuide;

pageClock.inject(clock);

const shown = (): string | undefined => useScene.getState().scene?.kind;

/** Lets time pass, and scenes load in between. */
async function pass(ms: number): Promise<void> {
  for (let passed = 0; passed < ms; passed += 50) {
    clock.pass(50);
    await Promise.resolve();
  }
}

beforeEach(() => {
  director.play();
  guide = new ActiveGuide({
    busy: false,
    opensAt: () => false,
    isDue: () => true,
    scene: () => OFFERS,
  });
});

afterEach(() => guide.end());

it('ends within the press of Escape, before a timer that is due can open it again', async () => {
  await pass(5000);
  expect(shown()).toBe('offers');
  page.pressEscape();
  expect([shown(), guide.hasEnded]).toEqual([undefined, true]);
  await pass(5000);
  expect(shown()).toBeUndefined();
});

it('opens again after its scene was closed in another way', async () => {
  await pass(5000);
  director.scenes.close();
  expect(shown()).toBeUndefined();
  await pass(5000);
  expect(shown()).toBe('offers');
});

it('leaves Escape to a menu that was open before its scene', async () => {
  const closeMenu = vi.fn<() => void>(() => removeMenu());
  const removeMenu = closeOnEscape(closeMenu);
  await pass(5000);
  page.pressEscape();
  expect(closeMenu).toHaveBeenCalledOnce();
  expect([shown(), guide.hasEnded]).toEqual(['offers', false]);
  page.pressEscape();
  expect(guide.hasEnded).toBe(true);
});

it('goes on when Escape cancels another scene that still loads', async () => {
  director.scenes.open(() => Promise.resolve({ ...OFFERS, kind: 'election' }));
  page.pressEscape();
  await pass(5000);
  expect(shown()).toBe('offers');
});
