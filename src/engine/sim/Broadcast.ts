import type { SimEvent } from './SimEvent.ts';

/** The receiver of a queue entry whose data is a `Broadcast`. */
export const MANY = -2;

/** Processes that get the same message, and the id of the call that it answers for each. */
export interface Audience {
  readonly actors: readonly number[];
  readonly calls: readonly number[];
}

/**
 * Replaces one message for each member of an audience. These messages have the same arrival time
 * and consecutive sequences, so no other entry can come between them.
 */
export interface Broadcast extends Audience {
  readonly incarnations: readonly number[];
  /** The data of each message, without the `id` of its call. */
  readonly payload: object;
}

/** Returns the n-th message of a broadcast's entry. */
export function broadcastMessage(e: SimEvent, n: number): SimEvent {
  const { actors, calls, incarnations, payload } = e.data as Broadcast;
  return {
    at: e.at,
    seq: e.seq + n,
    to: actors[n]!,
    inc: incarnations[n]!,
    what: e.what,
    data: { id: calls[n], ...payload },
    cause: e.cause,
    root: e.root,
    from: e.from,
    bounce: undefined,
  };
}

/** Returns the entries that the queue would have for an entry without broadcasts. */
export function plainEntries(e: SimEvent): readonly SimEvent[] {
  return e.to === MANY ? (e.data as Broadcast).actors.map((_, n) => broadcastMessage(e, n)) : [e];
}
