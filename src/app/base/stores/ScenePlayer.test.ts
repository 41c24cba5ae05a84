import { afterEach, expect, it, vi } from 'vitest';
import { HandClock } from '../../../tooling/testing/HandClock.ts';
import { KeyWindow } from '../../../tooling/testing/KeyWindow.ts';
import type { Story } from '../story/Hop.ts';
import { CaptionPlayer } from './CaptionPlayer.ts';
import type { Scene } from './Scene.ts';
import { ScenePlayer } from './ScenePlayer.ts';
import { ToldSteps } from './ToldSteps.ts';
import { useScene } from './sceneStore.ts';

const SCENE: Scene = {
  kind: 'test',
  beats: [{ name: 'story:idle', caption: 'story:idle', params: {}, ms: 0 } as const],
};

const clock = new HandClock();
const page = new KeyWindow();
const player = new ScenePlayer(clock, new CaptionPlayer(clock, vi.fn()), new ToldSteps(), vi.fn());

const storyOf = (root: number) => ({ root, hops: [] }) as Partial<Story> as Story;
const takesEscape = (): boolean => page.pressEscape().defaultPrevented;

async function open(scene: Scene): Promise<void> {
  player.open(() => Promise.resolve(scene));
  await Promise.resolve();
  expect(useScene.getState().scene).toBe(scene);
}

afterEach(() => player.reset());

it('leaves Escape to others when a new story has dropped the scene that was loading', () => {
  player.open(() => Promise.resolve(SCENE));
  player.has(storyOf(1), 1);
  expect(takesEscape()).toBe(false);
});

it('keeps Escape for the scene that is shown when a new story begins', async () => {
  await open(SCENE);
  player.has(storyOf(2), 1);
  expect([takesEscape(), useScene.getState().scene, takesEscape()]).toEqual([
    true,
    undefined,
    false,
  ]);
});

it.each([true, false])(
  'a hidden scene comes back unless Escape was pressed: %s',
  async (isPressed) => {
    const onEscape = vi.fn<() => void>();
    await open({ ...SCENE, staysWhile: () => true, onEscape });
    player.reach(storyOf(3), 1);
    expect(useScene.getState().scene).toBeUndefined();
    if (isPressed) page.pressEscape();
    player.idle();
    clock.pass(1000);
    expect(useScene.getState().scene?.kind).toBe(isPressed ? undefined : 'test');
    expect(onEscape).toHaveBeenCalledTimes(Number(isPressed));
  },
);

it('leaves Escape to others when a hop has ended a scene that does not stay', async () => {
  await open(SCENE);
  player.reach(storyOf(4), 1);
  expect(takesEscape()).toBe(false);
});
