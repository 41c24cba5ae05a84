import type { Prefetch, ToPage, ToWorker } from '../../protocol/messages.ts';
import { runWorker } from '../../worker/runWorker.ts';

/** Replaces `Worker`. The engine's worker runs in the test's process, and those that paint do nothing. */
export class InProcessWorker extends EventTarget {
  onmessage: ((event: { data: ToPage }) => void) | undefined;
  #receive: ((message: ToWorker) => void) | undefined;

  constructor(script: URL) {
    super();
    if (script.pathname.endsWith('/worker/worker.ts'))
      this.#receive = runWorker((message) => this.#toPage(message), Promise.resolve());
  }

  postMessage(message: ToWorker | Prefetch): void {
    if (!this.#receive) return;
    if (message.type === 'prefetch') return this.#toPage({ type: 'prefetching' });
    const copy = structuredClone(message);
    setImmediate(() => this.#receive?.(copy));
  }

  terminate(): void {
    this.#receive?.({ type: 'pause' });
    this.#receive = undefined;
  }

  #toPage(message: ToPage): void {
    const data = structuredClone(message);
    setImmediate(() => this.#receive && this.onmessage?.({ data }));
  }
}
