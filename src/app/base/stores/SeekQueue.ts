import { readCluster } from './clusterStore.ts';
import { reportFailure } from './failureStore.ts';
import { setLiveRefused, useLive } from './liveStore.ts';
import { beginSeek, endSeek, lightHop, offerRedo } from './playback.ts';

/** A request to go to another moment of the run. */
export interface Seek {
  /** A moment in µs, or `undo` for the moment before the last change, resolved at execution. */
  readonly at: number | 'undo';
  readonly branch: number | undefined;
  /** Number of the hop to be lit there; 0: the last that has happened. */
  readonly lit: number;
  /** The beat at which that hop's scene opens; -1: the last. */
  readonly beat?: number;
  /** Only the story up to that moment is read; nothing is drawn. */
  readonly unseen?: boolean;
}

/** The worker operations that seeks use. */
export interface Seeker {
  /** Seeks to a time in µs on this or another branch, then pauses. With `undo`, a branch begins there. */
  seek(at: number, branch?: number, undo?: boolean): Promise<void>;
  /** When the visitor changed something last before now, µs; 0: never. */
  lastChange(): Promise<number>;
}

/** Runs one seek at a time. A new request replaces those that wait. */
export class SeekQueue {
  readonly #worker: () => Seeker | undefined;
  /** Called when the last seek has ended. */
  readonly #ended: () => void;
  #running: Seek | undefined;
  #waiting: readonly Seek[] = [];

  constructor(worker: () => Seeker | undefined, ended: () => void) {
    this.#worker = worker;
    this.#ended = ended;
  }

  get running(): Seek | undefined {
    return this.#running;
  }

  get waiting(): readonly Seek[] {
    return this.#waiting;
  }

  /** Number of the hop that the last requested seek leads to; 0 for none. */
  get targetHop(): number {
    return (this.#waiting.at(-1) ?? this.#running)?.lit ?? 0;
  }

  /** Requests seeks that end at the time `seeking`, µs. Returns false for a served cluster. */
  request(seeking: number, seeks: readonly Seek[]): boolean {
    if (useLive.getState().connection !== 'off') {
      // A served cluster has no past: a hop is only highlighted.
      const { lit } = seeks.at(-1)!;
      if (lit > 0) lightHop(lit);
      else setLiveRefused(true);
      return false;
    }
    beginSeek(seeking);
    this.#waiting = seeks;
    if (!this.#running) void this.next();
    return true;
  }

  /** Starts the next seek. Call it when the frame of the running one has been read. */
  async next(): Promise<void> {
    const [seek, ...waiting] = this.#waiting;
    this.#waiting = waiting;
    this.#running = seek;
    if (!seek) {
      endSeek();
      return this.#ended();
    }
    const succeeded = await this.#perform(seek).catch(reportFailure);
    // A seek that failed sends no frame.
    if (!succeeded && this.#running === seek) await this.next();
  }

  /** Returns false when there is no target. */
  async #perform({ at, branch }: Seek): Promise<boolean> {
    const moment = at === 'undo' ? ((await this.#worker()?.lastChange()) ?? 0) - 1 : at;
    if (moment < 0) return false;
    const { past } = readCluster();
    await this.#worker()?.seek(moment, branch, at === 'undo');
    if (at === 'undo' && past) offerRedo({ branch: past.branch, until: past.until });
    return true;
  }
}
