import type { ToWorker } from '../protocol/messages.ts';
import type { Order } from '../protocol/orders.ts';
import type { Goal } from './Goals.ts';

/** A message that may have to wait for the end of a seek. */
export type Asked = Extract<ToWorker, { type: 'call' | 'open' | 'cancel' | 'order' }>;

/** Orders that replace the cluster and so do not wait for a seek to finish. */
const ANEW: ReadonlySet<Order['ask']> = new Set([
  'start',
  'startTrial',
  'restore',
  'recover',
  'seek',
]);

/** Returns whether an order ends the messages that were deferred. */
export const replaces = ({ ask }: Order): boolean => ANEW.has(ask) && ask !== 'seek';

/**
 * Returns whether a message is deferred until the chosen moment, so that no response reflects an
 * intermediate state. A replay defers only messages that would change it.
 */
export function isDeferred(m: Asked, goal: Goal | undefined): boolean {
  const way = goal?.way;
  if (way === undefined) return false;
  if (m.type !== 'order') return true;
  if (ANEW.has(m.order.ask)) return false;
  return way === 'seek' || m.order.ask === 'command';
}
