import type { Value } from './values.ts';
import { JqError } from './values.ts';

/** Levels of arrays and objects in one value. */
export const NESTING_MAX = 256;

const TOKEN = /\s*([[\]{}:,]|"[^"\\]*(?:\\[^][^"\\]*)*"?|[^\s[\]{}:,"]*)/y;
const WORDS = new Map([
  ['null', null],
  ['true', true],
  ['false', false],
]);

/** Reads JSON values that follow each other. Throws `JqError` with jq's message. */
export class JsonReader {
  /** Characters that were read. */
  position = 0;
  readonly #text: string;

  constructor(text: string) {
    this.#text = text;
  }

  /** Returns the next value; undefined at the end. */
  next(): Value | undefined {
    const token = this.#token();
    return token === '' ? undefined : this.#value(token, 0);
  }

  #token(): string {
    TOKEN.lastIndex = this.position;
    const token = TOKEN.exec(this.#text)![1]!;
    this.position = TOKEN.lastIndex;
    return token;
  }

  #fail(token: string, why: string): never {
    const end = this.position + (/^[[\]{}:,"]/.test(token) ? 0 : 1);
    const lines = this.#text.slice(0, end).split('\n');
    const what =
      (token === '' ? 'Unfinished JSON term' : why) + (end > this.#text.length ? ' at EOF' : '');
    throw new JqError(`${what} at line ${lines.length}, column ${lines.at(-1)!.length}`);
  }

  #value(token: string, depth: number): Value {
    if (depth > NESTING_MAX) this.#fail(token, 'Exceeds depth limit for parsing');
    if (token === '[') return this.#items(']', (first) => this.#value(first, depth + 1));
    if (token === '{') return new Map(this.#items('}', (first) => this.#pair(first, depth + 1)));
    if (token.startsWith('"')) {
      try {
        return JSON.parse(token) as string;
      } catch {
        this.#fail(token, 'Invalid string');
      }
    }
    if (WORDS.has(token)) return WORDS.get(token)!;
    if (/^[-+.\deE]+$/.test(token) && !Number.isNaN(Number(token))) return Number(token);
    if (/^[\]}:,]/.test(token)) this.#fail(token, `Expected value before '${token}'`);
    return this.#fail(
      token,
      /^[tf]|^nu/.test(token) ? 'Invalid literal' : 'Invalid numeric literal',
    );
  }

  #pair(first: string, depth: number): [string, Value] {
    const key = this.#value(first, depth);
    const colon = this.#token();
    if (colon !== ':') this.#fail(colon, 'Objects must consist of key:value pairs');
    if (typeof key !== 'string') this.#fail(colon, 'Object keys must be strings');
    return [key, this.#value(this.#token(), depth)];
  }

  #items<T>(close: string, read: (first: string) => T): T[] {
    const first = this.#token();
    if (first === close) return [];
    const items = [read(first)];
    for (let token = this.#token(); token !== close; token = this.#token()) {
      if (token !== ',') this.#fail(token, 'Expected separator between values');
      items.push(read(this.#token()));
    }
    return items;
  }
}

/** Returns all JSON values of a text. */
export function readJsonValues(text: string): Value[] {
  const reader = new JsonReader(text);
  const all: Value[] = [];
  for (let v = reader.next(); v !== undefined; v = reader.next()) all.push(v);
  return all;
}
