import type { Prefetch, ToPage, ToWorker } from '../../../protocol/messages.ts';
import { takesBoot } from '../../../worker/load/BootDownloads.ts';
import { encodeSnapshot } from '../../../worker/run/snapshot.ts';
import { runWorker } from '../../../worker/runWorker.ts';
import { bootedOrigin } from '../booted.ts';

/** Adds the cluster's boot to an order that starts one, as the worker's entry adds a stored boot. */
function withBoot(message: ToWorker): ToWorker {
  if (message.type !== 'order' || !takesBoot(message.order)) return message;
  const { order } = message;
  const origin = bootedOrigin(order.config);
  if (!origin) return message;
  const booted = encodeSnapshot({ ...origin, config: order.config });
  return { ...message, order: { ...order, booted } };
}

/** The page numbers its orders from 1. */
const OWN_ID = -1;

/** Replaces `Worker`. The engine's worker runs in the test's process, and those that paint do nothing. */
export class InProcessWorker extends EventTarget {
  /** The last one that was given a visit. Those of experiments store nothing. */
  static ofVisit: InProcessWorker | undefined;
  onmessage: ((event: { data: ToPage }) => void) | undefined;
  #receive: ((message: ToWorker) => void) | undefined;
  readonly #onStored: (() => void)[] = [];

  constructor(script: URL) {
    super();
    if (!script.pathname.endsWith('/worker/worker.ts')) return;
    this.#receive = runWorker((message) => this.#toPage(message), Promise.resolve());
    setInterval(() => this.#toPage({ type: 'alive' }), 1000);
  }

  postMessage(message: ToWorker | Prefetch): void {
    if (!this.#receive) return;
    if (message.type === 'prefetch') return this.#toPage({ type: 'prefetching' });
    if (message.type === 'order' && message.order.ask === 'resume') InProcessWorker.ofVisit = this;
    const copy = withBoot(structuredClone(message));
    setImmediate(() => this.#receive?.(copy));
  }

  /** Stores the clusters as the messages so far leave them, without the page. */
  async store(): Promise<void> {
    if (!this.#receive) return;
    setImmediate(() => this.#receive?.({ type: 'order', id: OWN_ID, order: { ask: 'keep' } }));
    await new Promise<void>((resolve) => void this.#onStored.push(resolve));
  }

  terminate(): void {
    this.#receive?.({ type: 'pause' });
    this.#receive = undefined;
  }

  #toPage(message: ToPage): void {
    if ('id' in message && message.id === OWN_ID) return this.#onStored.shift()!();
    const data = structuredClone(message);
    setImmediate(() => this.#receive && this.onmessage?.({ data }));
  }
}
