import type { PMap } from '../../sim/PMap.ts';
import type { SimTime } from '../../sim/time.ts';
import type { Connection, ConnState, Tuple } from './Conntrack.ts';

const PAGE_ROWS = 32;

/** The cells of a row. Each direction has four: source, its port, destination, its port. */
const PROTOCOL = 0;
const STATE = 1;
const IS_VIRTUAL = 2;
const ORIGINAL = 3;
const REPLY = 7;
const CELLS = 11;

/** The state of a row that has no connection. */
const FREE = '';

/** About what a row takes in memory. */
export const ROW_BYTES = 100;

/** Successive rows of a connection table. */
export interface ConnectionPage {
  /** The number of rows that have a connection. */
  used: number;
  readonly cells: (string | number | boolean)[];
  /** The start and the expiry of each row. Among the cells, each would be an object. */
  readonly times: SimTime[];
}

const EMPTY_PAGE: ConnectionPage = {
  used: 0,
  cells: Array.from({ length: PAGE_ROWS * CELLS }, () => FREE),
  times: Array.from({ length: PAGE_ROWS * 2 }, () => 0),
};

function copyOf({ used, cells, times }: ConnectionPage): ConnectionPage {
  return { used, cells: cells.slice(), times: times.slice() };
}

function writeTuple(cells: ConnectionPage['cells'], at: number, t: Tuple): void {
  cells[at] = t.src;
  cells[at + 1] = t.sport;
  cells[at + 2] = t.dst;
  cells[at + 3] = t.dport;
}

/** A connection in its page. Read it before the table changes. */
export class ConnectionRow {
  readonly number: number;
  readonly #page: ConnectionPage;
  readonly #index: number;

  constructor(page: ConnectionPage, number: number) {
    this.number = number;
    this.#page = page;
    this.#index = number % PAGE_ROWS;
  }

  get state(): ConnState {
    return this.#page.cells[this.#index * CELLS + STATE] as ConnState;
  }

  get isVirtual(): boolean {
    return this.#page.cells[this.#index * CELLS + IS_VIRTUAL] === true;
  }

  get since(): SimTime {
    return this.#page.times[this.#index * 2]!;
  }

  get expires(): SimTime {
    return this.#page.times[this.#index * 2 + 1]!;
  }

  /** Returns the tuple of a direction. */
  tuple(isReply: boolean): Tuple {
    const { cells } = this.#page;
    const at = this.#index * CELLS + (isReply ? REPLY : ORIGINAL);
    return {
      protocol: cells[this.#index * CELLS + PROTOCOL],
      src: cells[at],
      sport: cells[at + 1],
      dst: cells[at + 2],
      dport: cells[at + 3],
    } as Tuple;
  }

  /** Returns a copy that later packets do not change. */
  connection(): Connection {
    const { state, since, expires } = this;
    const plain = { original: this.tuple(false), reply: this.tuple(true), state, since, expires };
    return this.isVirtual ? { ...plain, isVirtual: true } : plain;
  }
}

/** The stored rows, part of a kernel's state. */
export interface RowsState {
  readonly connectionPages: PMap<number, ConnectionPage>;
  connectionCount: number;
  /** The number of the next connection. */
  nextConnection: number;
}

/**
 * A kernel's connections, numbered in the order of their arrival. Under load there are hundreds of
 * thousands. As objects they would keep the garbage collector busy, and in any other order each
 * keyframe would copy most of them.
 */
export class ConnectionRows {
  readonly #state: RowsState;

  constructor(state: RowsState) {
    this.#state = state;
  }

  clear(): void {
    this.#state.connectionPages.clear();
    this.#state.connectionCount = this.#state.nextConnection = 0;
  }

  /** Returns a row, unless it has been removed. */
  get(number: number): ConnectionRow | undefined {
    const page = this.#state.connectionPages.get(Math.floor(number / PAGE_ROWS));
    return page && rowIn(page, number);
  }

  /** Calls `f` for each row, oldest first. It may remove that row. */
  forEach(f: (row: ConnectionRow) => void): void {
    const pages = this.#state.connectionPages;
    for (const key of pages.keys()) {
      const page = pages.get(key)!;
      for (let i = 0; i < PAGE_ROWS; i++) {
        const row = rowIn(page, key * PAGE_ROWS + i);
        if (row) f(row);
      }
    }
  }

  /** Returns the number of the new row. */
  add({ original, reply, state, since, expires, isVirtual }: Connection): number {
    const number = this.#state.nextConnection++;
    const key = Math.floor(number / PAGE_ROWS);
    const pages = this.#state.connectionPages;
    if (!pages.has(key)) pages.setNext(key, EMPTY_PAGE);
    const page = pages.edit(key, copyOf)!;
    const index = number % PAGE_ROWS;
    const { cells, times } = page;
    cells[index * CELLS + PROTOCOL] = original.protocol;
    cells[index * CELLS + STATE] = state;
    cells[index * CELLS + IS_VIRTUAL] = isVirtual === true;
    writeTuple(cells, index * CELLS + ORIGINAL, original);
    writeTuple(cells, index * CELLS + REPLY, reply);
    times[index * 2] = since;
    times[index * 2 + 1] = expires;
    page.used++;
    this.#state.connectionCount++;
    return number;
  }

  update(number: number, state: ConnState, expires: SimTime): void {
    const page = this.#state.connectionPages.edit(Math.floor(number / PAGE_ROWS), copyOf)!;
    const index = number % PAGE_ROWS;
    page.cells[index * CELLS + STATE] = state;
    page.times[index * 2 + 1] = expires;
  }

  remove(number: number): void {
    const key = Math.floor(number / PAGE_ROWS);
    const page = this.#state.connectionPages.edit(key, copyOf)!;
    page.cells[(number % PAGE_ROWS) * CELLS + STATE] = FREE;
    this.#state.connectionCount--;
    if (--page.used === 0) this.#state.connectionPages.delete(key);
  }
}

function rowIn(page: ConnectionPage, number: number): ConnectionRow | undefined {
  const isFree = page.cells[(number % PAGE_ROWS) * CELLS + STATE] === FREE;
  return isFree ? undefined : new ConnectionRow(page, number);
}
