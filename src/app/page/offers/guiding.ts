import { pageClock } from '../../base/kit/pageClock.ts';
import { director } from '../../base/stores/Director.ts';
import type { EditorFile } from '../../base/stores/editorStore.ts';
import { useLessonOpen } from '../../base/stores/lessonStore.ts';
import { usePlayback } from '../../base/stores/playback.ts';
import type { CueOf, Scene } from '../../base/stores/Scene.ts';
import { useScene } from '../../base/stores/sceneStore.ts';
import { useView } from '../../base/stores/viewStore.ts';
import type { Guide } from './Guide.ts';
import { loopGuide } from './loopGuide.tsx';
import { nginxGuide } from './nginxGuide.tsx';
import { setOffersDue } from './offersDue.ts';
import { onQuiet } from './onQuiet.ts';

/** Opens a guide's scene, and again whenever the story is quiet, until the user has moved on. */
class Guiding {
  readonly guide: Guide;
  readonly #life = new AbortController();
  #scene: Scene | undefined;
  /** The story in which the scene was open last; undefined while an offer's story is to come. */
  #root: number | undefined;

  constructor(guide: Guide) {
    this.guide = guide;
    const { signal } = this.#life;
    onQuiet(() => this.#reopen(), signal);
    // The page's keys decide whether Escape is meant for the scene or for a menu above it.
    const onKey = (e: KeyboardEvent): void => {
      if (e.key !== 'Escape' || !this.#isOpen) return;
      pageClock.after(0, () => this.#isOpen || this.end());
    };
    window.addEventListener('keydown', onKey, { capture: true, signal });
    const stops = [
      usePlayback.subscribe(({ story, undone }, was) => {
        if (undone && !was.undone) this.end();
        else if (guide.busy) this.#root = undefined;
        else if (story && story.root > (this.#root ?? Infinity)) this.end();
      }),
      useLessonOpen.subscribe(() => this.end()),
      useView.subscribe((v) => v.presenting && this.end()),
    ];
    signal.addEventListener('abort', () => stops.forEach((stop) => stop()));
  }

  get hasEnded(): boolean {
    return this.#life.signal.aborted;
  }

  readonly load = (): Promise<Scene> => {
    this.#root = usePlayback.getState().story?.root;
    this.#scene = this.guide.scene(() => this.end());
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

let current: Guiding | undefined;

/** Handles an Apply by hand: ends the guide of the one before, and starts the file's own. */
export function guideFor(file: EditorFile): void {
  if (current?.guide.wrote?.(file)) return;
  current?.end();
  const wanted = !useLessonOpen.getState() && !useView.getState().presenting;
  const guide = wanted ? (nginxGuide(file) ?? loopGuide(file)) : undefined;
  current = guide && new Guiding(guide);
}

/** Opens the guide's scene at its hop. While the story plays, the scene replaces all later hops. */
export const guideCue: CueOf = (hop) => {
  const own = current;
  if (!own || own.hasEnded || !own.guide.opensAt(hop)) return undefined;
  return { load: own.load, covers: () => !own.hasEnded && usePlayback.getState().playing };
};
