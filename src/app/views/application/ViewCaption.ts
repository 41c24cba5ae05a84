import { pageClock } from '../../base/kit/pageClock.ts';
import { director } from '../../base/stores/Director.ts';
import type { PinnedScene, Scene } from '../../base/stores/Scene.ts';
import { useScene } from '../../base/stores/sceneStore.ts';
import { readTime } from '../../base/stores/timeStore.ts';

/** While the clock runs, the last sentence of a request keeps the caption this long, ms. */
const LAST_BEAT_MS = 6000;

/** Gives the caption to something that lasts, such as a load or a rollout, while it is free. */
export class ViewCaption {
  /** Kinds of scenes that this one may replace. */
  readonly #outranks: readonly string[];
  #scene: PinnedScene | undefined;
  /** Another scene, and since when it has shown its last beat. */
  #other: { readonly scene: Scene; readonly at: number } | undefined;

  constructor(outranks: readonly string[]) {
    this.#outranks = outranks;
  }

  /** Is true while the caption shows this one's last scene. */
  get isShown(): boolean {
    return this.#scene !== undefined && useScene.getState().scene === this.#scene;
  }

  /** Shows a scene. Returns false if another one keeps the caption. */
  show(next: PinnedScene): boolean {
    if (!this.isShown && !this.#isFree()) return false;
    this.#scene = next;
    director.pin(next);
    return true;
  }

  /** Returns the caption to the story. */
  release(): void {
    if (this.isShown) director.scenes.unpin();
    this.#scene = undefined;
  }

  #isFree(): boolean {
    const { scene, beat } = useScene.getState();
    if (!scene) return true;
    if (scene.kind === 'load' || scene.kind === 'rollout')
      return this.#outranks.includes(scene.kind);
    const hasEnded = beat === scene.beats.length - 1 && !director.scenes.chosen;
    const at = pageClock.now();
    if (!hasEnded || !readTime().running || this.#other?.scene !== scene)
      this.#other = { scene, at };
    return at - this.#other.at >= LAST_BEAT_MS;
  }
}
