import type { Tuple } from './Conntrack.ts';

/** The port tells most connections apart, and the end of the address nearly all others. */
function hashOfEnd(ip: string, port: number): number {
  const h = Math.imul((port << 12) ^ (ip.length << 7) ^ ip.charCodeAt(ip.length - 1), 0x9e37_79b1);
  return h ^ (h >>> 15);
}

/** Returns a hash that is the same for both directions, and never 0. */
export function tupleHash({ src, sport, dst, dport }: Tuple): number {
  return ((hashOfEnd(src, sport) + hashOfEnd(dst, dport)) >>> 2) + 1;
}

/**
 * The numbers of connections by `tupleHash`, in a table with open addressing. Nothing is removed
 * from it: its owner checks what it finds, and makes a new index when this one is full.
 */
export class TupleIndex {
  readonly #hashes: Int32Array;
  readonly #numbers: Float64Array;
  #used = 0;

  /** Leaves room for further connections. Each has up to two entries. */
  constructor(connections: number) {
    const length = 2 ** (32 - Math.clz32(connections * 4 + 7));
    this.#hashes = new Int32Array(length);
    this.#numbers = new Float64Array(length);
  }

  get isFull(): boolean {
    return this.#used * 3 > this.#hashes.length * 2;
  }

  add(hash: number, number: number): void {
    const mask = this.#hashes.length - 1;
    let place = hash & mask;
    while (this.#hashes[place] !== 0) place = (place + 1) & mask;
    this.#hashes[place] = hash;
    this.#numbers[place] = number;
    this.#used++;
  }

  /** Returns the next place with a hash after an earlier result, or else the first; -1 for none. */
  next(hash: number, after = hash - 1): number {
    const mask = this.#hashes.length - 1;
    for (let place = (after + 1) & mask; ; place = (place + 1) & mask) {
      if (this.#hashes[place] === hash) return place;
      if (this.#hashes[place] === 0) return -1;
    }
  }

  numberAt(place: number): number {
    return this.#numbers[place]!;
  }
}
