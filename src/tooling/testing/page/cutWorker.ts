import { vi } from 'vitest';
import type { ToWorker } from '../../../protocol/messages.ts';
import type { Order } from '../../../protocol/orders.ts';
import { Keeper } from '../../../worker/keep/Keeper.ts';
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

/**
 * Cuts the worker short during an action. Resolves once it receives nothing, or else at the end of the
 * action. Its clusters are then stored up to the cut, or up to that end.
 */
export async function cutWorker({ after, stops }: Cut, action: () => Promise<unknown>) {
  const worker = InProcessWorker.ofVisit!;
  const post = worker.postMessage.bind(worker);
  const held: ToWorker[] = [];
  let changes = 0;
  let stored: Promise<void> | undefined;
  const stopped = new Promise<void>((resolve) => {
    async function cut(): Promise<void> {
      await storeLastTime(worker);
      if (stops === 'receiving') return resolve();
      worker.postMessage = post;
      for (const message of held) post(message);
    }
    worker.postMessage = (message: ToWorker) => {
      if (isChange(message) && changes++ === after) stored = cut();
      if (stored) held.push(message);
      else post(message);
    };
  });
  await Promise.race([stopped, action()]);
  if (stored) return stored;
  worker.postMessage = post;
  // The action may have loaded another page.
  await InProcessWorker.ofVisit!.store();
}
