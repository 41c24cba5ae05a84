/** Seconds without a message after which the worker counts as silent. It reports every second. */
const SILENT_SECONDS = 5;

/**
 * Detects a silent worker. It counts ticks of a timer, so that a blocked page or a computer that
 * slept does not count as silence.
 */
export class Silence {
  readonly #changed: (silent: boolean) => void;
  #timer: ReturnType<typeof setInterval> | undefined;
  #seconds = 0;

  constructor(changed: (silent: boolean) => void) {
    this.#changed = changed;
  }

  /** Records a message. Counting begins with the first, because the download may take long. */
  heard(): void {
    if (this.#seconds >= SILENT_SECONDS) this.#changed(false);
    this.#seconds = 0;
    this.#timer ??= setInterval(() => {
      if (++this.#seconds === SILENT_SECONDS) this.#changed(true);
    }, 1000);
  }

  /** Stops counting until the next message. */
  stop(): void {
    this.heard();
    clearInterval(this.#timer);
    this.#timer = undefined;
  }
}
