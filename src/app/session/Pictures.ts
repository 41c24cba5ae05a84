import { recordPicture } from '../stores/motion.ts';
import { rowListeners } from '../stores/rowListeners.ts';
import { afterPaint } from './afterPaint.ts';

/** A frame of the screen: work that fits into it needs no rest, ms. */
const SCREEN_MS = 16;

/** Longest rest after a picture, ms. */
const REST_MS = 600;

/**
 * Throttles frames: allows the next one after the last was painted, plus a pause as long as that
 * took, so that a slow page has half of its time for input.
 */
export class Pictures {
  readonly #next: () => void;
  #resting: number | undefined;

  constructor(next: () => void) {
    this.#next = next;
  }

  /** Draws a picture: `draw` calls its argument once it is ready for the next one. */
  draw(draw: (taken: () => void) => void): void {
    const from = performance.now();
    draw(() => rowListeners.settle(() => afterPaint(() => this.#painted(from))));
  }

  /** Ends the pause early, because the user is waiting for the next picture. */
  hurry(): void {
    if (this.#resting === undefined) return;
    window.clearTimeout(this.#resting);
    this.#resting = undefined;
    this.#next();
  }

  #painted(from: number): void {
    const took = performance.now() - from;
    if (!document.hidden) recordPicture(took);
    const rest = Math.min(took - SCREEN_MS, REST_MS);
    if (rest > SCREEN_MS && !document.hidden) {
      this.#resting = window.setTimeout(() => this.hurry(), rest);
    } else this.#next();
  }
}
