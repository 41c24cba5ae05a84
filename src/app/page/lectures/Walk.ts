import type { OutlineEntry } from '../../../course/lessons/lecture/outline.ts';
import { plainSlides } from './plainSlides.ts';
import type { Slide } from './Slide.ts';

/** A step's index in the outline, and one of its slides. */
export interface Place {
  readonly step: number;
  readonly slide: number;
}

/** A press forwards or back, or a jump. A slide past a step's last one means the last. */
export type Move = 1 | -1 | Place;

/** What a walk needs of the page. `View` is what the page has read of a slide's cluster. */
export interface WalkPort<View> {
  /** Replaces the user's cluster with the one that a step's chapter starts from. */
  readonly enter: (entry: OutlineEntry) => Promise<unknown>;
  /** Returns a step's slides, if its chapter has been run that far. */
  readonly slidesOf: (entry: OutlineEntry) => readonly Slide[] | undefined;
  /** Runs a chapter a little further towards a step, without changing the page's cluster. */
  readonly approach: (entry: OutlineEntry) => Promise<void>;
  /** Brings the page's cluster to a moment of a step. */
  readonly seek: (entry: OutlineEntry, at: number) => Promise<View>;
  readonly show: (shown: Shown<View>) => void;
  /** Is called with true when the cluster is not yet that of the last press, and with false when it is. */
  readonly setBusy: (busy: boolean) => void;
}

/** A slide to draw. Titles and recaps have no view. */
export interface Shown<View> extends Place {
  readonly slides: readonly Slide[];
  readonly view: View | undefined;
}

/** Work that needs the page's cluster at another slide. */
interface Detour<View> extends Place {
  readonly visit: (view: View) => Promise<void>;
}

/**
 * Moves through the slides of a lecture. A slide waits only until its chapter has been run up to its
 * step. Every press counts: one that passes a step which has not been run waits for it. A slide that
 * was seen before is shown at once, and the cluster follows.
 */
export class Walk<View> {
  readonly #outline: readonly OutlineEntry[];
  readonly #port: WalkPort<View>;
  readonly #moves: Move[] = [];
  /** By step and moment. */
  readonly #views = new Map<string, View>();
  #place: Place = { step: 0, slide: 0 };
  #hasEntered = false;
  /** The step and moment of the page's cluster. */
  #reached = '';
  /** The current slide needs its cluster even if it draws none. */
  #wantsCluster = false;
  #detour: Detour<View> | undefined;
  /** The slide whose live demo the page's cluster has. */
  #demo: Place | undefined;
  #running: Promise<void> | undefined;

  constructor(outline: readonly OutlineEntry[], port: WalkPort<View>) {
    this.#outline = outline;
    this.#port = port;
  }

  /** Resolves when the cluster is that of the last press. Rejects when it cannot be opened. */
  move(move: Move): Promise<void> {
    this.#wantsCluster = false;
    this.#detour = undefined;
    // A jump does not depend on the presses before it.
    if (typeof move === 'object') this.#moves.length = 0;
    this.#moves.push(move);
    this.#advance();
    return (this.#running ??= this.#follow());
  }

  /** Opens the cluster of the current slide, even if that is a title or an experiment. */
  openCluster(): Promise<void> {
    this.#wantsCluster = true;
    this.#detour = undefined;
    return (this.#running ??= this.#follow());
  }

  /** Takes the cluster to a slide that has been run, and back. A press cancels it. */
  detour(detour: Detour<View>): Promise<void> {
    this.#detour = detour;
    return (this.#running ??= this.#follow());
  }

  /** Resolves when no press is being followed. */
  async settled(): Promise<void> {
    while (this.#running) await this.#running.catch(() => undefined);
  }

  /** Records that the cluster was changed or replaced, so that the next move restores it. */
  forgetCluster(): void {
    this.#hasEntered = false;
    this.#reached = '';
    this.#demo = undefined;
  }

  /** Leaves the cluster to a live demo until the slide changes. Detours are skipped meanwhile. */
  keepDemo(): void {
    this.forgetCluster();
    this.#demo = this.#place;
  }

  get hasDemo(): boolean {
    return this.#demo !== undefined;
  }

  get place(): Place {
    return this.#place;
  }

  /** Returns whether a slide has been read, so that a move shows it at once. */
  hasView({ step, slide }: Place): boolean {
    return this.#views.has(`${this.#outline[step]!.step.id} ${this.slidesOf(step)?.[slide]?.at}`);
  }

  /** Returns a step's slides, if they are known. */
  slidesOf(index: number): readonly Slide[] | undefined {
    const entry = this.#outline[index]!;
    const { step } = entry;
    const own = this.#port.slidesOf(entry);
    return 'do' in step ? own : plainSlides(step, own?.[0]!.at ?? 0);
  }

  /** Takes the waiting moves as far as the slides are known, and shows the result if it can. */
  #advance(): void {
    for (;;) {
      const slides = this.slidesOf(this.#place.step);
      const { step } = this.#place;
      const slide = Math.min(this.#place.slide, (slides?.length ?? Infinity) - 1);
      this.#place = { step, slide };
      if (step !== this.#demo?.step || slide !== this.#demo.slide) this.#demo = undefined;
      const [move] = this.#moves;
      if (move === undefined) return this.#show(slides);
      if (typeof move === 'object') this.#place = move;
      else if (!slides) return;
      else if (slides[slide + move]) this.#place = { step, slide: slide + move };
      else if (this.#outline[step + move])
        this.#place = { step: step + move, slide: move > 0 ? 0 : Infinity };
      this.#moves.shift();
    }
  }

  #show(slides: readonly Slide[] | undefined): void {
    const { step } = this.#outline[this.#place.step]!;
    const view = this.#views.get(`${step.id} ${slides?.[this.#place.slide]!.at}`);
    if (slides && (view || !('do' in step))) this.#port.show({ ...this.#place, slides, view });
  }

  async #follow(): Promise<void> {
    this.#port.setBusy(true);
    try {
      // Lets `move` store this promise first.
      await Promise.resolve();
      this.#advance();
      for (let work = this.#approach(); work; work = this.#approach()) {
        await work;
        this.#advance();
      }
    } finally {
      this.#running = undefined;
      this.#port.setBusy(false);
    }
  }

  /** Starts to bring the cluster nearer to the current place. Returns undefined if it is there. */
  #approach(): Promise<unknown> | undefined {
    if (this.#demo) return undefined;
    const detour = this.#detour;
    const { step, slide } = detour ?? this.#place;
    const entry = this.#outline[step]!;
    if (!this.#hasEntered) return this.#port.enter(entry).then(() => (this.#hasEntered = true));
    if (!('do' in entry.step) && !this.#wantsCluster) return undefined;
    const slides = this.#port.slidesOf(entry);
    if (!slides) return this.#port.approach(entry);
    const { at } = slides[slide]!;
    const key = `${entry.step.id} ${at}`;
    if (key !== this.#reached) return this.#seek(entry, at, key);
    this.#detour = undefined;
    return detour?.visit(this.#views.get(key)!);
  }

  async #seek(entry: OutlineEntry, at: number, key: string): Promise<void> {
    this.#reached = '';
    this.#views.set(key, await this.#port.seek(entry, at));
    this.#reached = key;
  }
}
