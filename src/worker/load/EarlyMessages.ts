import type { ToPage, ToWorker } from '../../protocol/messages.ts';
import type { Order } from '../../protocol/orders.ts';

const CHANGING_ORDERS: ReadonlySet<Order['ask']> = new Set([
  'command',
  'start',
  'resume',
  'openCopy',
  'restore',
  'recover',
  'seek',
  'showHidden',
  'step',
  'advance',
  'openProfile',
  'startProfile',
  'renewProfile',
  'openHeld',
  'deleteProfile',
]);

/** Returns whether a message changes the cluster or its clock, so that play and pause must stay behind it. */
function changesRun(message: ToWorker): boolean {
  return message.type !== 'order' || CHANGING_ORDERS.has(message.order.ask);
}

/** Returns whether an order starts a stored boot, or only opens the browser's database. */
function needsNoMoreCode(order: Order): boolean {
  if (order.ask === 'start') return order.booted !== undefined;
  return order.ask === 'resume' && order.from === undefined && order.config === undefined;
}

/** Returns whether an order is one of those with which a lesson opens a stored boot. */
function opensStoredProfile(order: Order): boolean {
  return order.ask === 'profiles' || (order.ask === 'startProfile' && order.booted !== undefined);
}

/**
 * Queues the page's messages until the worker's second download has arrived. The first download can
 * only start a stored boot, run its clock and send frames.
 */
export class EarlyMessages {
  readonly #deliver: (message: ToWorker) => void;
  readonly #post: (message: ToPage) => void;
  readonly #queue: ToWorker[] = [];
  #isReleased = false;
  #isFailureReported = false;

  constructor(deliver: (message: ToWorker) => void, post: (message: ToPage) => void) {
    this.#deliver = deliver;
    this.#post = post;
  }

  receive(message: ToWorker): void {
    if (this.#isReleased || this.#passes(message)) return this.#deliver(message);
    this.#queue.push(message);
    if (changesRun(message)) this.#isFailureReported = false;
  }

  /** Reports a failed attempt to download: the first, and the next after each command of the user. */
  fail(error: unknown): void {
    if (!this.#isFailureReported) this.#post({ type: 'unloaded', message: String(error) });
    this.#isFailureReported = true;
  }

  /** Delivers the queue in order, and later messages at once. */
  release(): void {
    this.#isReleased = true;
    for (const message of this.#queue.splice(0)) this.#deliver(message);
  }

  #passes(message: ToWorker): boolean {
    switch (message.type) {
      case 'order':
        if (message.hidden !== undefined)
          return message.order.ask === 'startTrial' && 'booted' in message.order;
        if (opensStoredProfile(message.order)) return !this.#queue.some(changesRun);
        return this.#queue.length === 0 && needsNoMoreCode(message.order);
      case 'play':
      case 'pause':
      case 'pace':
        return !this.#queue.some(changesRun);
      default:
        return !('id' in message);
    }
  }
}
