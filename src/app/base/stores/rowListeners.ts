import { pageClock } from '../kit/pageClock.ts';

/** Returns false when it has caused no rendering. */
type Listener = () => unknown;

/** Keys per task whose listeners render; the page handles input between tasks. */
const PORTION = 16;

/** A node's list counts as this many keys, because it renders new rows. */
const LIST_WEIGHT = 4;

/** The weight of a key whose listeners render nothing. */
const LIGHT_WEIGHT = 1 / 8;

/**
 * Listeners for changes of a single row. With thousands of rows on the page, a frame must not check
 * each of them.
 */
class RowListeners {
  readonly #byKey = new Map<string, Set<Listener>>();
  /** Keys awaiting notification, in order. */
  readonly #waiting = new Set<string>();
  /** Called once all notifications are delivered. */
  #settled: readonly Listener[] = [];

  /** Calls `f` when the thing with this key has changed. Returns an unsubscribe function. */
  listen(key: string, f: Listener): () => void {
    const all = this.#byKey.get(key) ?? new Set();
    this.#byKey.set(key, all.add(f));
    return () => {
      all.delete(f);
      if (all.size === 0 && this.#byKey.get(key) === all) this.#byKey.delete(key);
    };
  }

  /** Notifies listeners: a few immediately, many in batches. */
  notify(keys: Iterable<string>): void {
    const runs = this.#waiting.size > 0;
    for (const key of keys) if (this.#byKey.has(key)) this.#waiting.add(key);
    if (!runs) this.#portion();
  }

  /** Calls back once all pending notifications are delivered. */
  settle(f: Listener): void {
    if (this.#waiting.size === 0) f();
    else this.#settled = [...this.#settled, f];
  }

  #portion(): void {
    let n = 0;
    for (const key of this.#waiting) {
      if (n >= PORTION) break;
      this.#waiting.delete(key);
      let renders = false;
      for (const f of this.#byKey.get(key) ?? []) if (f() !== false) renders = true;
      if (renders) n += key.startsWith('on/') ? LIST_WEIGHT : 1;
      else n += LIGHT_WEIGHT;
    }
    if (this.#waiting.size > 0) {
      pageClock.after(0, () => this.#portion());
      return;
    }
    const settled = this.#settled;
    this.#settled = [];
    for (const f of settled) f();
  }

  notifyAll(): void {
    this.notify([...this.#byKey.keys()]);
  }
}

/** Listeners by a Pod's uid, and by `on/<node>` for the Pods of a node. */
export const rowListeners = new RowListeners();
