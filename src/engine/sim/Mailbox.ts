import type { SimEvent } from './SimEvent.ts';

/** A step of a component. `data` is the entry's plain data; its shape depends on the handler. */
export type Handler = (data: never, e: SimEvent) => void;

/** The payloads of deferred broadcasts, oldest first. */
export type Backlog = readonly object[];

/** For each binary, the index that a handler's name has in the tables of all its processes. */
const handlerIndexes = new Map<string, Map<string, number>>();

/**
 * The fields of an `Actor` that the event loop reads for every entry. They have a class of their
 * own because V8 reads a field slowly where it meets twenty subclasses.
 */
export class Mailbox {
  readonly id: number;
  readonly machine: string;
  up = false;
  incarnation = 0;
  /** Is undefined unless the process defers the broadcasts for `deferredCall`; see `Backlogs`. */
  backlog: Backlog | undefined;
  deferredCall = 0;
  onBacklog: ((backlog: Backlog) => void) | undefined;
  readonly #indexes: Map<string, number>;
  /** The handlers that have been called so far. */
  readonly #table: (Handler | undefined)[] = [];
  readonly #find: (what: string) => Handler;

  constructor(id: number, machine: string, binary: string, find: (what: string) => Handler) {
    this.id = id;
    this.machine = machine;
    this.#find = find;
    this.#indexes = handlerIndexes.get(binary) ?? new Map<string, number>();
    handlerIndexes.set(binary, this.#indexes);
  }

  /** Calls the handler `<part>.<handler>`. */
  call(what: string, data: unknown, e: SimEvent): void {
    const index = this.#indexes.get(what);
    const handler = (index === undefined ? undefined : this.#table[index]) ?? this.#add(what);
    handler(data as never, e);
  }

  /** Handles the deferred broadcasts and ends the deferral. */
  catchUp(): void {
    const { backlog } = this;
    if (backlog === undefined) return;
    this.backlog = undefined;
    if (backlog.length > 0) this.onBacklog!(backlog);
  }

  #add(what: string): Handler {
    const index = this.#indexes.get(what) ?? this.#indexes.size;
    this.#indexes.set(what, index);
    return (this.#table[index] = this.#find(what));
  }
}
