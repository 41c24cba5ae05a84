type Learn = (v: object | string, id: number) => void;

/** A keyframe's cluster is large and seldom needed, so it is decoded on each read. */
const isKeyframe = (row: object): boolean => 'cluster' in row && 'marks' in row && 'stamp' in row;

/** Reads a table written by a `RowWriter`, decoding only the requested rows. */
export class RowTable {
  readonly #lines: readonly string[];
  /** Is called with every record and string that was decoded, and its row. */
  readonly #learn: Learn;

  /** `texts`: what `take` returned, in order. */
  constructor(texts: readonly string[], learn: Learn) {
    this.#lines = texts.flatMap((t) => (t === '' ? [] : t.split('\n')));
    this.#learn = learn;
  }

  get rows(): number {
    return this.#lines.length;
  }

  /** Decodes a record with all that it refers to. Throws when rows are missing. */
  read(id: number): unknown {
    const made = new Map<number, unknown>();
    const open: { readonly into: object; readonly row: object }[] = [];
    const at = (i: number): unknown => {
      if (made.has(i)) return made.get(i);
      const line = this.#lines[i];
      if (line === undefined) throw new Error(`row ${i} is missing`);
      const row = JSON.parse(line) as object | string;
      const v = typeof row === 'string' ? row : Array.isArray(row) ? [] : {};
      made.set(i, v);
      this.#learn(v, i);
      if (typeof row !== 'string') open.push({ into: v as object, row });
      return v;
    };
    const value = (token: unknown): unknown => {
      if (typeof token === 'string') return Number(token);
      if (typeof token !== 'number') return token;
      return token < 0 ? undefined : at(token);
    };
    const root = at(id);
    for (let o = open.pop(); o; o = open.pop()) {
      const { into, row } = o;
      if (Array.isArray(row)) for (const token of row) (into as unknown[]).push(value(token));
      else {
        const late = isKeyframe(row) ? 'cluster' : undefined;
        for (const [k, token] of Object.entries(row)) {
          if (k === late) this.#defer(into, k, token as number);
          else (into as Record<string, unknown>)[k] = value(token);
        }
      }
    }
    return root;
  }

  #defer(into: object, key: string, id: number): void {
    const get = (): unknown => this.read(id);
    Object.defineProperty(into, key, { get, enumerable: true, configurable: true });
  }
}
