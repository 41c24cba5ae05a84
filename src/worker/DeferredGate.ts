import type { ToPage, ToWorker } from '../protocol/messages.ts';

/** Returns whether a message can reach code that a new cluster without commands does not run. */
function needsDeferred(m: ToWorker): boolean {
  if (m.type !== 'order') return 'id' in m;
  const { order } = m;
  if (order.ask === 'start') return (order.input ?? order.config.preset) !== undefined;
  if (order.ask === 'resume') return (order.from ?? order.config?.preset) !== undefined;
  return !['arrive', 'unkept', 'forget', 'trace'].includes(order.ask);
}

interface GateOptions {
  readonly load: () => Promise<void>;
  readonly deliver: (m: ToWorker) => void;
  readonly post: (m: ToPage) => void;
}

/**
 * Holds the page's messages, in order, from the first that needs the worker's second file until
 * that file is loaded. So no step of the cluster waits for code, and the hash does not depend on it.
 */
export class DeferredGate {
  readonly #options: GateOptions;
  readonly #held: ToWorker[] = [];
  #state: 'new' | 'loading' | 'failed' | 'loaded' = 'new';

  constructor(options: GateOptions) {
    this.#options = options;
  }

  /** Delivers or holds a message. Loading begins after the first picture at the latest. */
  receive(m: ToWorker): void {
    const drawn = m.type === 'drawn';
    const waits = this.#state !== 'loaded' && !drawn && (this.#held.length > 0 || needsDeferred(m));
    if (waits) this.#held.push(m);
    else this.#options.deliver(m);
    if (waits ? this.#state !== 'loading' : drawn && this.#state === 'new') void this.#load();
  }

  async #load(): Promise<void> {
    const { load, deliver, post } = this.#options;
    this.#state = 'loading';
    try {
      await load();
    } catch (error) {
      this.#state = 'failed';
      if (this.#held.length > 0) post({ type: 'unloaded', message: String(error) });
      return;
    }
    this.#state = 'loaded';
    for (const m of this.#held.splice(0)) deliver(m);
  }
}
