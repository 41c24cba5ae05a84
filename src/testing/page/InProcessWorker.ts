import type { Prefetch, ToPage, ToWorker } from '../../protocol/messages.ts';
import { takesBoot } from '../../worker/load/BootDownloads.ts';
import { encodeSnapshot } from '../../worker/run/snapshot.ts';
import { runWorker } from '../../worker/runWorker.ts';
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

/** Replaces `Worker`. The engine's worker runs in the test's process, and those that paint do nothing. */
export class InProcessWorker extends EventTarget {
  onmessage: ((event: { data: ToPage }) => void) | undefined;
  #receive: ((message: ToWorker) => void) | undefined;

  constructor(script: URL) {
    super();
    if (!script.pathname.endsWith('/worker/worker.ts')) return;
    this.#receive = runWorker((message) => this.#toPage(message), Promise.resolve());
    setInterval(() => this.#toPage({ type: 'alive' }), 1000);
  }

  postMessage(message: ToWorker | Prefetch): void {
    if (!this.#receive) return;
    if (message.type === 'prefetch') return this.#toPage({ type: 'prefetching' });
    const copy = withBoot(structuredClone(message));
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
