import type { ChangeDesc } from '@codemirror/state';
import { MapMode } from '@codemirror/state';

/** The lines that `:global` has still to visit. They move with the text, and deleted ones are left out. */
export class MarkedLines {
  /** The offsets at which the lines start, in ascending order and without `#shift`. */
  readonly #starts: number[];
  #next = 0;
  /** Lines after a change all move by the same distance, so it is added up once for all of them. */
  #shift = 0;

  constructor(starts: readonly number[]) {
    this.#starts = [...starts];
  }

  /** Returns the offset of the next line, or undefined after the last one. */
  take(): number | undefined {
    while (this.#starts[this.#next] === -Infinity) this.#next++;
    const start = this.#starts[this.#next++];
    return start === undefined ? undefined : start + this.#shift;
  }

  /** Moves the remaining lines with a change of the text. */
  follow(changes: ChangeDesc): void {
    let end = 0;
    changes.iterChangedRanges((_, to) => (end = to));
    const shift = this.#shift + changes.newLength - changes.length;
    for (let index = this.#next; index < this.#starts.length; index++) {
      const start = this.#starts[index]! + this.#shift;
      if (start > end) break;
      const moved = start < 0 ? null : changes.mapPos(start, 1, MapMode.TrackAfter);
      this.#starts[index] = (moved ?? -Infinity) - shift;
    }
    this.#shift = shift;
  }
}
