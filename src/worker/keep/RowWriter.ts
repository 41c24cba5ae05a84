/** Encodes `undefined` in a row. */
const UNDEFINED = '-1';

/** Rows between two checks of the time limit. */
const LOOK_ROWS = 64;

/**
 * Writes plain immutable data to an append-only table. A value is written once and referenced
 * afterwards, so a keyframe costs only its new data.
 */
export class RowWriter {
  readonly #ids = new WeakMap<object, number>();
  readonly #strings = new Map<string, number>();
  /** Field names as they are written. */
  readonly #names = new Map<string, string>();
  /** Objects and strings whose rows are still to be written, in the order of their ids. */
  #queue: (object | string)[] = [];
  #done = 0;
  #lines: string[] = [];
  /** Characters in them. */
  #length = 0;
  #next: number;

  /** Continues a table that already has `rows` rows. */
  constructor(rows = 0) {
    this.#next = rows;
  }

  /** Characters written since the last `take`. */
  get length(): number {
    return this.#length;
  }

  /** Returns whether a record was written or is about to be. */
  knows(v: object): boolean {
    return this.#ids.has(v);
  }

  /** Records that row `id` already holds this value. */
  learn(v: object | string, id: number): void {
    if (typeof v === 'string') this.#strings.set(v, id);
    else this.#ids.set(v, id);
  }

  /** Returns the row of a record; `work` writes it, and whatever it refers to. */
  add(v: object | string): number {
    let id = typeof v === 'string' ? this.#strings.get(v) : this.#ids.get(v);
    if (id === undefined) {
      id = this.#next++;
      this.learn(v, id);
      this.#queue.push(v);
    }
    return id;
  }

  /** Writes rows until `enough` returns true. Returns whether all are written. */
  work(enough: () => boolean): boolean {
    while (this.#done < this.#queue.length) {
      const line = this.#line(this.#queue[this.#done++]!);
      this.#lines.push(line);
      this.#length += line.length;
      if (this.#done % LOOK_ROWS === 0 && enough()) return false;
    }
    this.#queue = [];
    this.#done = 0;
    return true;
  }

  /** Returns the rows written since the last call, a line each. */
  take(): string {
    const text = this.#lines.join('\n');
    this.#lines = [];
    this.#length = 0;
    return text;
  }

  #token(v: unknown): string {
    switch (typeof v) {
      case 'undefined':
        return UNDEFINED;
      case 'number':
        return `"${v}"`;
      case 'boolean':
        return String(v);
      default:
        return v === null ? 'null' : String(this.add(v as object | string));
    }
  }

  #line(v: object | string): string {
    if (typeof v === 'string') return JSON.stringify(v);
    let line = '';
    if (Array.isArray(v)) {
      for (const x of v) line += line === '' ? this.#token(x) : `,${this.#token(x)}`;
      return `[${line}]`;
    }
    for (const k in v) {
      let name = this.#names.get(k);
      if (name === undefined) this.#names.set(k, (name = `${JSON.stringify(k)}:`));
      line += `${line === '' ? '' : ','}${name}${this.#token(v[k as keyof typeof v])}`;
    }
    return `{${line}}`;
  }
}
