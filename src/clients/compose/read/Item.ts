import { goDuration } from '../../../engine/go/duration.ts';
import type { Worded } from '../../../protocol/problems.ts';
import type { Lines } from '../Conversion.ts';
import { ComposeError } from '../Conversion.ts';
import { isAbsolute } from './pathInside.ts';
import { quoted } from './quoted.ts';

type Value = string | null | readonly Item[] | ReadonlyMap<string, Item>;

/** Where and how an item was written. */
export interface Origin {
  /** Replaces the variables in a text of this line. */
  readonly expand: (text: string, line: number) => string;
  /** The folder in which its relative paths begin: `sub/`. */
  readonly folder?: string;
  /** For an item of another file: the lines that name that file. */
  readonly lines?: Lines;
  /** It has the tag `!override` or `!reset`. */
  readonly replaces?: boolean;
}

const INT32_MAX = 2 ** 31 - 1;

/** A value of a Compose file. It records whether it was read, so that all the rest can be named. */
export class Item implements Lines {
  /** Its key; for an item of a list, the key of the list. */
  readonly key: string;
  readonly line: number;
  readonly endLine: number;
  readonly value: Value;
  readonly #origin: Origin;
  #state: 'unread' | 'open' | 'done' = 'unread';

  constructor(key: string, { line, endLine }: Lines, value: Value, origin: Origin) {
    this.key = key;
    this.line = line;
    this.endLine = endLine;
    this.value = value;
    this.#origin = origin;
  }

  get isMap(): boolean {
    return this.value instanceof Map;
  }

  get isList(): boolean {
    return Array.isArray(this.value);
  }

  get replaces(): boolean {
    return this.#origin.replaces === true;
  }

  get isFromOtherFile(): boolean {
    return this.#origin.lines !== undefined;
  }

  /** The items of a map or a list. Looking at them here does not count as reading. */
  get children(): readonly Item[] {
    return this.value === null || typeof this.value === 'string' ? [] : [...this.value.values()];
  }

  /** Returns an item with the same lines. */
  withValue(value: Value, key = this.key): Item {
    return new Item(key, this, value, this.#origin);
  }

  /** Throws that the value is not what it must be. */
  refuse(expected: Worded): never {
    const key = quoted(this.key);
    const not = typeof this.value === 'string' ? quoted(this.text()) : undefined;
    throw new ComposeError(this.line, {
      en: `${key} must be ${expected.en}${not ? `, not ${not}` : ''}.`,
      ko: `${key}에는 ${expected.ko}[이/가] 와야 합니다.${not ? ` 지금은 ${not}입니다.` : ''}`,
    });
  }

  /** Counts it as read, with all that it contains. */
  done(): this {
    this.#state = 'done';
    return this;
  }

  /** Returns the items of a map. Each is unread until its value is taken. */
  entries(): readonly Item[] {
    if (this.#state === 'unread') this.#state = 'open';
    if (this.value === null) return [];
    if (!this.isMap) this.refuse({ en: 'a map of keys and values', ko: '키와 값의 맵' });
    return this.children;
  }

  /** Returns the item of a key, even if it is null. */
  entry(key: string): Item | undefined {
    if (this.#state === 'unread' || !this.isMap) this.entries();
    return (this.value as ReadonlyMap<string, Item> | null)?.get(key);
  }

  /** Returns the item of a key, unless it is absent or null. */
  get(key: string): Item | undefined {
    const item = this.entry(key);
    return item?.value === null ? undefined : item;
  }

  list(): readonly Item[] {
    if (!this.isList) this.refuse({ en: 'a list', ko: '목록' });
    if (this.#state === 'unread') this.#state = 'open';
    return this.value as readonly Item[];
  }

  /** Returns a list, which may be written as its only text. */
  oneOrList(): readonly Item[] {
    return typeof this.value === 'string' ? [this] : this.list();
  }

  /** Returns the text with its variables replaced. */
  text(): string {
    if (typeof this.value !== 'string') this.refuse({ en: 'a string', ko: '문자열' });
    return this.done().#origin.expand(this.value, this.line);
  }

  /** Returns its text, or a part of it, as a path from the folder of the converted file. */
  path(text = this.text()): string {
    return isAbsolute(text) ? text : (this.#origin.folder ?? '') + text;
  }

  flag(): boolean {
    const text = this.text();
    if (/^(?:true|y|yes|on)$/i.test(text)) return true;
    if (/^(?:false|n|no|off)$/i.test(text)) return false;
    return this.refuse({ en: 'true or false', ko: 'true 또는 false' });
  }

  count(): number {
    const text = this.text();
    if (/^\d+$/.test(text) && Number(text) <= INT32_MAX) return Number(text);
    return this.refuse({ en: 'a whole number', ko: '0 이상의 정수' });
  }

  /** Returns a duration in seconds, rounded up. Compose adds days and weeks to Go's units. */
  seconds(): number {
    const inHours = this.text().replace(
      /(?<![\d.])([\d.]+)([dw])/g,
      (_, number: string, unit: string) => `${Number(number) * (unit === 'd' ? 24 : 168)}h`,
    );
    const seconds = Math.ceil((goDuration(inHours) ?? -1e6) / 1e6);
    if (seconds >= 0 && seconds <= INT32_MAX) return seconds;
    return this.refuse({ en: 'a duration such as 1m30s', ko: '1m30s 같은 시간' });
  }

  /** Returns a map, or a list of `NAME=VALUE`. A name alone has no value. */
  pairs(): readonly (readonly [name: string, value: string | undefined, at: Item])[] {
    if (!this.isList)
      return this.entries().map((i) => [i.key, i.value === null ? undefined : i.text(), i]);
    return this.list().map((item) => {
      if (item.isMap) item.refuse({ en: 'a list of NAME=VALUE entries', ko: 'NAME=VALUE의 목록' });
      const [name = '', ...value] = item.text().split('=');
      return [name, value.length > 0 ? value.join('=') : undefined, item];
    });
  }

  /** Returns the outermost items below it that were not read, except extensions (`x-`). */
  unread(): readonly Item[] {
    if (this.#state === 'done' || this.value === null) return [];
    if (this.#state === 'unread') return this.key.startsWith('x-') ? [] : [this];
    return this.children.flatMap((item) => item.unread());
  }
}
