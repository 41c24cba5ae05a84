import { goQuote } from '../../../engine/go/goQuote.ts';
import { parseGoJson } from '../../../engine/go/json/parseGoJson.ts';
import { sprintf } from '../../../engine/go/template/formatValues.ts';
import type { Dict } from '../../../engine/go/template/templateValues.ts';
import { isDict, setKey, typeName, valueAt } from '../../../engine/go/template/templateValues.ts';

const INDEX_MAX = 65_536;
const LEVELS_MAX = 30;

/** How a flag reads what follows `=`: as JSON, as it is, or word by word with a function. */
export type ValueSyntax = 'json' | 'literal' | ((word: string) => unknown);

/** Returns the value of a word of `--set`. Whole numbers are int64; `1.5` and `007` stay text. */
export function typedWord(word: string): unknown {
  if (/^(?:true|false|null)$/i.test(word)) return JSON.parse(word.toLowerCase());
  const n = /^(?:0|[1-9]\d*|[+-]\d+)$/.test(word) ? BigInt(word) : undefined;
  return n !== undefined && n === BigInt.asIntN(64, n) ? n : word;
}

const runesOf = (text: string): bigint[] => Array.from(text, (c) => BigInt(c.codePointAt(0)!));

function wrongType(v: unknown, wanted: string): Error {
  const got = v === null ? 'nil' : typeName(v);
  return new Error(
    `unable to parse key: interface conversion: interface {} is ${got}, not ${wanted}`,
  );
}

/** Reads assignments such as `a.b[0]=1,c={x,y}`. Models: helm pkg/strvals */
class Assignments {
  readonly #text: string;
  readonly #syntax: ValueSyntax;
  #at = 0;
  #endsEmpty = false;

  constructor(text: string, syntax: ValueSyntax) {
    this.#text = text;
    this.#syntax = syntax;
  }

  into(values: Dict): void {
    while (this.#at < this.#text.length) this.#entry(values, 0);
  }

  /** Returns the text before the next of some characters, and that character; '' at the end. */
  #until(stops: string): readonly [word: string, stop: string] {
    let word = '';
    while (this.#at < this.#text.length) {
      const c = this.#text[this.#at++]!;
      if (stops.includes(c)) return [word, c];
      word += c === '\\' && this.#syntax !== 'literal' ? (this.#text[this.#at++] ?? '') : c;
    }
    return [word, ''];
  }

  #entry(map: Dict, level: number): void {
    const [key, stop] = this.#until(this.#syntax === 'literal' ? '=[.' : '=[.,');
    if (stop === '' && key === '') return;
    if (stop === '' || stop === ',')
      throw new Error(`key ${goQuote(key)} has no value${stop && ' (cannot end with ,)'}`);
    const old = valueAt(map, key);
    const value =
      stop === '='
        ? this.#value()
        : stop === '['
          ? this.#item(old, level)
          : this.#inner(key, old, level + 1);
    if (key !== '' && value !== undefined) setKey(map, key, value);
  }

  #inner(key: string, old: unknown, level: number): Dict | undefined {
    if (level > LEVELS_MAX)
      throw new Error(
        `value name nested level is greater than maximum supported nested level of ${LEVELS_MAX}`,
      );
    const inner = old === undefined ? {} : old;
    if (!isDict(inner)) throw wrongType(old, 'map[string]interface {}');
    const isAtEnd = this.#at >= this.#text.length;
    this.#entry(inner, level);
    if (Object.keys(inner).length > 0) return inner;
    if (isAtEnd) return undefined;
    throw new Error(`key map ${goQuote(key)} has no value`);
  }

  #index(): number {
    const [digits, stop] = this.#until(']');
    if (stop === '') throw new Error('error parsing index: EOF');
    if (!/^[+-]?\d+$/.test(digits))
      throw new Error(
        `error parsing index: strconv.Atoi: parsing ${goQuote(digits)}: invalid syntax`,
      );
    const index = Number(digits);
    if (index < 0) throw new Error(`negative ${index} index not allowed`);
    if (index <= INDEX_MAX) return index;
    throw new Error(`index of ${digits} is greater than maximum supported index of ${INDEX_MAX}`);
  }

  /** Reads what follows `[`, and returns the changed list. */
  #item(old: unknown, level: number): unknown[] {
    const index = this.#index();
    const list = old === undefined ? [] : old;
    if (!Array.isArray(list)) throw wrongType(old, '[]interface {}');
    const [rest, stop] = this.#until('[.=');
    if (rest !== '')
      throw new Error(sprintf('unexpected data at end of array index: %q', [runesOf(rest)]));
    if (stop === '') return list;
    if (level > LEVELS_MAX * 2)
      throw new Error(`not modelled: more than ${LEVELS_MAX} indexes in a key`);
    let item: unknown = list[index] ?? undefined;
    if (stop === '.') this.#entry((item = isDict(item) ? item : {}) as Dict, level + 1);
    else item = stop === '=' ? this.#value() : this.#item(item, level + 1);
    // Helm drops a new item whose field has an empty value at the very end.
    if (stop === '.' && this.#endsEmpty && index >= list.length) return list;
    while (list.length < index) list.push(null);
    list[index] = item;
    return list;
  }

  #value(): unknown {
    const read = this.#syntax;
    if (read === 'literal') return this.#until('')[0];
    if (read === 'json') return this.#json();
    this.#endsEmpty = this.#at >= this.#text.length;
    if (this.#endsEmpty) return '';
    if (this.#text[this.#at] !== '{') return read(this.#until(',')[0]);
    const items: unknown[] = [];
    for (this.#at++; ;) {
      const [word, stop] = this.#until(',}');
      if (stop === '') throw new Error("list must terminate with '}'");
      items.push(read(word));
      if (stop === '}') break;
    }
    if (this.#text[this.#at] === ',') this.#at++;
    return items;
  }

  /** Reads up to the next comma outside of texts, lists and maps. */
  #json(): unknown {
    const rest = this.#text.slice(this.#at);
    let depth = 0;
    const comma = [...rest.matchAll(/"(?:[^"\\]|\\.)*"|[[\]{},]/g)].find(([token]) => {
      depth += Number('[{'.includes(token)) - Number(']}'.includes(token));
      return token === ',' && depth === 0;
    });
    const text = rest.slice(0, comma?.index);
    this.#at += text.length + 1;
    return text.trim() === '' ? null : parseGoJson(text).value;
  }
}

/** Applies the text of `--set` or of one of its siblings to values. */
export function setValues(values: Dict, text: string, syntax: ValueSyntax): void {
  new Assignments(text, syntax).into(values);
}
