import { Timer } from '../kit/Timer.ts';
import { pageClock } from '../kit/pageClock.ts';
import { isFastPace, recordRender } from '../stores/motion.ts';
import { readOpenItem } from '../item/itemStore.ts';
import { isMoving } from '../item/OpenItem.ts';
import { rowListeners } from '../stores/rowListeners.ts';
import { readTime } from '../stores/timeStore.ts';
import { useView } from '../stores/viewStore.ts';
import { afterPaint } from './afterPaint.ts';
import { DomChanges } from './DomChanges.ts';

/** A frame of the screen: work that fits into it needs no rest, ms. */
const SCREEN_MS = 16;

/** Longest rest after a render, ms. */
const REST_MS = 600;

/** A render that takes longer delays input noticeably, ms. */
const BLOCKING_MS = 40;

/** More input is expected for this long after a press, ms. */
const INPUT_MS = 1000;

/** Calls back after React's microtask and the mutation observers that it triggers. */
function afterRender(f: () => void): void {
  queueMicrotask(() => queueMicrotask(f));
}

/**
 * Throttles frames: allows the next one after the last was painted, plus a pause as long as that
 * took, so that a slow page has half of its time for input. At a fast pace, slow renders also give way
 * to a user who clicks or types: one follows each answered press, when the next press is least likely.
 */
export class Renders {
  readonly #next: () => void;
  readonly #dom = new DomChanges();
  readonly #rest = new Timer(pageClock);
  /** When the pause after the last render ends, and until when input is expected, ms. */
  #restedAt = 0;
  #inputUntil = 0;
  #tookMs = 0;

  constructor(next: () => void) {
    this.#next = next;
  }

  /** Is true while renders give way to input. */
  get yielding(): boolean {
    const slow =
      this.#tookMs > BLOCKING_MS && isFastPace(useView.getState().pace) && readTime().running;
    return slow && pageClock.now() < this.#inputUntil;
  }

  /** Renders a frame: `draw` calls its argument once it is ready for the next one. */
  draw(draw: (taken: () => void) => void, isUnchanged = false): void {
    const from = pageClock.now();
    // Earlier changes are the user's, such as a typed key, and their paint needs no wait.
    if (isUnchanged && this.#dom.changed) this.#dom.reset();
    draw(() => rowListeners.settle(() => afterRender(() => this.#rendered(from))));
  }

  /** Ends the pause early, because the user is waiting for the next render. */
  hurry(): void {
    if (!this.#rest.running) return;
    this.#rest.clear();
    this.#next();
  }

  /** Records that a press is likely: the pointer has reached a control. */
  expectInput(): void {
    this.#inputUntil = pageClock.now() + INPUT_MS;
  }

  /** Records a click or a key. */
  pressed(): void {
    this.expectInput();
    if (this.yielding) afterPaint(() => pageClock.now() >= this.#restedAt && this.hurry());
  }

  #rested(): void {
    const left = this.#inputUntil - pageClock.now();
    if (this.yielding) this.#rest.set(this.#next, left);
    else this.#next();
  }

  /** Waits for the paint. Waiting itself makes the browser render, so it is skipped where possible. */
  #rendered(from: number): void {
    if (this.#dom.changed || pageClock.now() - from > SCREEN_MS)
      afterPaint(() => this.#painted(from));
    else this.#next();
  }

  #painted(from: number): void {
    this.#dom.reset();
    const took = (this.#tookMs = pageClock.now() - from);
    if (!document.hidden) recordRender(took);
    const rest = Math.min(took - SCREEN_MS, REST_MS);
    // Between two items there is no input to leave time for.
    if (rest > SCREEN_MS && !document.hidden && !isMoving(readOpenItem())) {
      this.#restedAt = pageClock.now() + rest;
      this.#rest.set(() => this.#rested(), rest);
    } else this.#next();
  }
}
