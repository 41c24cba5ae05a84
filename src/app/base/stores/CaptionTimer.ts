import type { Hop } from '../story/Hop.ts';
import type { Clock } from '../kit/Timer.ts';
import { Timer } from '../kit/Timer.ts';
import { setReading } from './playback.ts';

/** Measures the reading time of the caption. */
export class CaptionTimer {
  readonly #timer: Timer;
  readonly #ms: (hop: Hop) => number;
  readonly #read: () => void;

  constructor(clock: Clock, ms: (hop: Hop) => number, read: () => void) {
    this.#timer = new Timer(clock);
    this.#ms = ms;
    this.#read = read;
  }

  get running(): boolean {
    return this.#timer.running;
  }

  begin(hop: Hop): void {
    this.#timer.set(() => {
      this.end();
      this.#read();
    }, this.#ms(hop));
    setReading(true);
  }

  end(): void {
    this.#timer.clear();
    setReading(false);
  }
}
