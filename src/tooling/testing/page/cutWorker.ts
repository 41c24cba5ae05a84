import { setImmediate } from 'node:timers/promises';
import { vi } from 'vitest';
import type { ToWorker } from '../../../protocol/messages.ts';
import type { Order } from '../../../protocol/orders.ts';
import { Keeper } from '../../../worker/keep/Keeper.ts';
import { delayImports } from '../pageModules.ts';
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

/** Stores a worker's clusters, and never again. */
async function storeLastTime(worker: InProcessWorker): Promise<void> {
  const now = vi.spyOn(Keeper.prototype, 'now');
  await worker.store();
  const keeper = now.mock.contexts[0] as Keeper;
  now.mockRestore();
  vi.spyOn(keeper, 'turn').mockReturnValue();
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

/** What keeps an action waiting, so that the user presses again. */
export interface Delay {
  /** The number of changes that the worker gets before. */
  readonly after: number;
  readonly of: 'worker' | 'downloads';
}

/** Lets the page do what needs neither a timer nor what is delayed. */
async function takeTurns(): Promise<void> {
  for (let turn = 0; turn < 30; turn++) await setImmediate();
}

/** Begins the second action while the first is delayed, or at its end if the delay comes no sooner. Resolves after both. */
export async function overlap(
  { after, of }: Delay,
  first: () => Promise<unknown>,
  second: () => Promise<unknown>,
): Promise<void> {
  const worker = InProcessWorker.ofVisit!;
  const post = worker.postMessage.bind(worker);
  const held: ToWorker[] = [];
  let changes = 0;
  let endDownloads: (() => void) | undefined;
  let spareNewImports: (() => void) | undefined;
  const downloads = new Promise<void>((resolve) => (endDownloads = resolve));
  const delayed = new Promise<void>((resolve) => {
    worker.postMessage = (message: ToWorker) => {
      if (isChange(message) && changes++ === after) {
        if (of === 'downloads') spareNewImports = delayImports(downloads);
        resolve();
      }
      if (of === 'worker' && changes > after) held.push(message);
      else post(message);
    };
  });
  const begun = first();
  await Promise.race([delayed, begun]);
  await takeTurns();
  spareNewImports?.();
  changes = changes > after ? Infinity : -Infinity;
  const both = Promise.all([begun, second()]);
  await takeTurns();
  worker.postMessage = post;
  for (const message of held) post(message);
  endDownloads!();
  await both;
}
