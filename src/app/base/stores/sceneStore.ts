import { create } from 'zustand';
import type { Beat, Scene } from './Scene.ts';

/** The scene that is open. */
interface OpenScene {
  readonly scene: Scene | undefined;
  /** Index of the current beat. */
  readonly beat: number;
}

export const useScene = create<OpenScene>(() => ({ scene: undefined, beat: 0 }));

/** Returns the current beat, if a scene is open. */
export function currentBeat({ scene, beat }: OpenScene): Beat | undefined {
  return scene?.beats[beat];
}

/** Shows a scene at a beat. */
export function showScene(scene: Scene, beat: number): void {
  useScene.setState({ scene, beat });
}

/** Shows another beat of the open scene. */
export function showBeat(beat: number): void {
  useScene.setState({ beat });
}

/** Removes the open scene. */
export function clearScene(): void {
  if (useScene.getState().scene) useScene.setState({ scene: undefined, beat: 0 });
}
