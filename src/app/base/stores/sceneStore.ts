import { create } from 'zustand';
import type { Owner } from './Claims.ts';
import type { Beat, CaptionNote, Scene } from './Scene.ts';

/** The claim that has the caption and the stage. */
interface Shown {
  readonly owner: Owner;
  readonly scene?: Scene | undefined;
  /** Index of the current beat. */
  readonly beat: number;
  readonly note?: CaptionNote | undefined;
}

const STORY: Shown = { owner: 'story', beat: 0 };

export const useScene = create<Shown>(() => STORY);

/** Returns the current beat, if a scene is open. */
export function currentBeat({ scene, beat }: Shown): Beat | undefined {
  return scene?.beats[beat];
}

/** Shows the highest claim, or the story if there is none. It is for `CaptionPlayer` only. */
export function showClaim({ owner, scene, beat, note }: Shown = STORY): void {
  useScene.setState({ owner, scene, beat, note });
}
