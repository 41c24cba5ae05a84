import { vi } from 'vitest';
import type { ToWorker } from '../../protocol/messages.ts';
import type { Order } from '../../protocol/orders.ts';
import { Keeper } from '../../worker/keep/Keeper.ts';
import { InProcessWorker } from './InProcessWorker.ts';

/** The orders that change the stored clusters. The number of questions depends on the machine's speed. */
const CHANGES: ReadonlySet<Order['ask']> = new Set([
  'start',
  'startProfile',
  'openProfile',
  'deleteProfile',
  'showHidden',
  'advance',
  'dropPast',
  'copy',
  'openCopy',
] as const);

/** Where a reload interrupts the worker. */
export interface Cut {
  /** The number of changes that are still carried out and stored. */
  readonly after: number;
  /** The worker then receives nothing, or it goes on answering but is late to store its clusters. */
  readonly stops: 'receiving' | 'storing';
}

function isChange(message: ToWorker): boolean {
  return message.type === 'order' && !message.hidden && CHANGES.has(message.order.ask);
}

/** Stores a worker's clusters, and from then on only if the page asks for it. */
async function storeLastTime(worker: InProcessWorker): Promise<void> {
  const now = vi.spyOn(Keeper.prototype, 'now');
  await worker.store();
  const keeper = now.mock.contexts[0] as Keeper;
  now.mockRestore();
  const turn = vi.spyOn(keeper, 'turn').mockReturnValue();
  vi.spyOn(keeper, 'now').mockImplementation(() => {
    turn.mockRestore();
    return Keeper.prototype.now.call(keeper);
  });
}

/** Cuts the work of the page's worker short. Resolves once it receives nothing, which may never happen. */
export function cutWorker({ after, stops }: Cut): Promise<void> {
  const worker = InProcessWorker.ofVisit!;
  const post = worker.postMessage.bind(worker);
  const held: ToWorker[] = [];
  let changes = 0;
  return new Promise((resolve) => {
    async function cut(): Promise<void> {
      await storeLastTime(worker);
      if (stops === 'receiving') return resolve();
      worker.postMessage = post;
      for (const message of held) post(message);
    }
    worker.postMessage = (message: ToWorker) => {
      if (isChange(message) && changes++ === after) void cut();
      if (changes > after) held.push(message);
      else post(message);
    };
  });
}
