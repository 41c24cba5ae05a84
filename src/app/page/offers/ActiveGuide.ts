import { director } from '../../base/stores/Director.ts';
import { onPermission } from '../../base/stores/permissions.ts';
import { usePlayback } from '../../base/stores/playback.ts';
import type { Scene } from '../../base/stores/Scene.ts';
import { useScene } from '../../base/stores/sceneStore.ts';
import { useView } from '../../base/stores/viewStore.ts';
import type { Guide } from './Guide.ts';
import { setOffersDue } from './offersDue.ts';
import { onQuiet } from './onQuiet.ts';

/** Opens a guide's scene, and again whenever the story is quiet, until the user has moved on. */
export class ActiveGuide {
  readonly guide: Guide;
  readonly #life = new AbortController();
  #scene: Scene | undefined;
  /** The story in which the scene was open last; undefined while an offer's story is to come. */
  #root: number | undefined;

  constructor(guide: Guide) {
    this.guide = guide;
    const { signal } = this.#life;
    onQuiet(() => this.#reopen(), signal);
    const stops = [
      usePlayback.subscribe(({ story, undone }, was) => {
        if (undone && !was.undone) this.end();
        else if (guide.busy) this.#root = undefined;
        else if (story && story.root > (this.#root ?? Infinity)) this.end();
      }),
      onPermission('suggestActions', () => this.end()),
      useView.subscribe((v) => v.presenting && this.end()),
    ];
    signal.addEventListener('abort', () => stops.forEach((stop) => stop()));
  }

  get hasEnded(): boolean {
    return this.#life.signal.aborted;
  }

  readonly load = (): Promise<Scene> => {
    this.#root = usePlayback.getState().story?.root;
    const dismiss = (): void => this.end();
    this.#scene = { ...this.guide.scene(dismiss), onEscape: dismiss };
    return Promise.resolve(this.#scene);
  };

  end(): void {
    this.#life.abort();
    setOffersDue(false);
    if (this.#isOpen) director.scenes.close();
  }

  get #isOpen(): boolean {
    return this.#scene !== undefined && useScene.getState().scene === this.#scene;
  }

  #reopen(): void {
    setOffersDue(this.#root === undefined && !this.guide.busy && this.guide.isDue());
    if (useView.getState().view !== 'cluster') return;
    if (!useScene.getState().scene && !this.guide.busy && this.guide.isDue())
      director.scenes.open(this.load);
  }
}
