import { pageClock } from '../kit/pageClock.ts';

/** Seconds without a message after which the worker counts as silent. It reports every second. */
const SILENT_SECONDS = 5;

/**
 * Detects a silent worker. It counts ticks of a timer, so that a blocked page or a computer that
 * slept does not count as silence.
 */
export class Silence {
  readonly #changed: (silent: boolean) => void;
  #stopCounting: (() => void) | undefined;
  #seconds = 0;

  constructor(changed: (silent: boolean) => void) {
    this.#changed = changed;
  }

  /** Records a message. Counting begins with the first, because the download may take long. */
  heard(): void {
    if (this.#seconds >= SILENT_SECONDS) this.#changed(false);
    this.#seconds = 0;
    this.#stopCounting ??= pageClock.every(1000, () => {
      if (++this.#seconds === SILENT_SECONDS) this.#changed(true);
    });
  }

  /** Stops counting until the next message. */
  stop(): void {
    this.heard();
    this.#stopCounting?.();
    this.#stopCounting = undefined;
  }
}
