import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { base64Bytes } from '../../go/base64.ts';
import { checkCount, checkLength } from '../../engine/shell/limits.ts';
import { toBytes } from '../../engine/shell/text/bytes.ts';
import { goPattern, patternMistake } from '../../go/regexp.ts';
import { goJson } from '../../go/json/goJson.ts';
import { isMap } from '../../go/json/jsonValue.ts';
import { goYaml } from '../../go/yaml/goYaml.ts';
import type { Json } from '../../kubectl/print/read.ts';
import type { TemplateFunction } from '../../go/template/templateFunctions.ts';
import { fixed, several, TEMPLATE_FUNCTIONS } from '../../go/template/templateFunctions.ts';
import { isTruth, plainText, sortedKeys, typeName } from '../../go/template/templateValues.ts';
import { semverCompare } from './semverCompare.ts';
import { mergeValues, parseValues } from './values.ts';

function expect(value: unknown, type: string): unknown {
  if (typeName(value) === type) return value;
  throw new Error(`wrong type for value; expected ${type}; got ${typeName(value)}`);
}

const text = (v: unknown): string => expect(v, 'string') as string;
const list = (v: unknown): readonly unknown[] => expect(v ?? [], '[]interface {}') as unknown[];
const dict = (v: unknown): Json => expect(v, 'map[string]interface {}') as Json;
const int = (v: unknown): number => Math.trunc(Number(v)) || 0;
const present = (all: readonly unknown[]): string[] =>
  all.filter((v) => v !== undefined && v !== null).map(plainText);

/** Returns a value as JSON data, without `bigint`. */
const data = (v: unknown): unknown =>
  JSON.parse(JSON.stringify(v ?? null, (_, x: unknown) => (typeof x === 'bigint' ? Number(x) : x)));

const onTexts = (f: (...texts: string[]) => unknown): TemplateFunction =>
  fixed(f.length, (args) => f(...args.map(text)));

const arithmetic = (f: (a: bigint, b: bigint) => bigint): TemplateFunction =>
  several(1, (args) => args.map((v) => BigInt(int(v))).reduce(f));

function repeat(count: unknown, piece: string): string {
  checkLength(int(count) * piece.length);
  return piece.repeat(int(count));
}

function replace(old: string, by: string, s: string): string {
  const parts = s.split(old);
  checkLength(parts.length * by.length);
  return parts.join(by);
}

const indented = (n: unknown, s: unknown): string =>
  replace('\n', `\n${repeat(n, ' ')}`, `\n${text(s)}`);

function fail(message: unknown): never {
  throw new Error(plainText(message));
}

function kindOf(v: unknown): string {
  if (typeof v === 'number') return 'float64';
  return Array.isArray(v) ? 'slice' : isMap(v) ? 'map' : typeName(v).replace('nil', 'invalid');
}

const withKeys = (keeps: boolean): TemplateFunction =>
  several(1, ([m, ...keys]) =>
    Object.fromEntries(Object.entries(dict(m)).filter(([k]) => keys.includes(k) === keeps)),
  );

/** Changes a map in place, as `set` and `merge` do. */
const assign = (target: unknown, source: Json): Json =>
  Object.defineProperties(dict(target), Object.getOwnPropertyDescriptors(source));

/** The most used functions that Helm adds to Go's templates. Models: Masterminds/sprig */
export const SPRIG: Readonly<Record<string, TemplateFunction>> = {
  default: several(1, ([fallback, v]) => (isTruth(v) ? v : fallback)),
  empty: fixed(1, ([v]) => !isTruth(v)),
  coalesce: several(0, (args) => args.find(isTruth)),
  ternary: fixed(3, ([yes, no, test]) => (expect(test, 'bool') ? yes : no)),
  required: fixed(2, ([message, v]) => ((v ?? '') === '' ? fail(message) : v)),
  fail: fixed(1, ([message]) => fail(message)),
  quote: several(0, (args) =>
    present(args)
      .map((s) => JSON.stringify(s))
      .join(' '),
  ),
  squote: several(0, (args) =>
    present(args)
      .map((s) => `'${s}'`)
      .join(' '),
  ),
  cat: several(0, (args) => present(args).join(' ')),
  toString: fixed(1, ([v]) => plainText(v)),
  upper: onTexts((s) => s.toUpperCase()),
  lower: onTexts((s) => s.toLowerCase()),
  title: onTexts((s) => s.replace(/\b[a-z]/g, (letter) => letter.toUpperCase())),
  trim: onTexts((s) => s.trim()),
  nospace: onTexts((s) => s.replace(/\s/g, '')),
  trimPrefix: onTexts((start, s) => (s.startsWith(start) ? s.slice(start.length) : s)),
  trimSuffix: onTexts((end, s) => (s.endsWith(end) ? s.slice(0, s.length - end.length) : s)),
  contains: onTexts((part, s) => s.includes(part)),
  hasPrefix: onTexts((start, s) => s.startsWith(start)),
  hasSuffix: onTexts((end, s) => s.endsWith(end)),
  replace: onTexts(replace),
  splitList: onTexts((separator, s) => s.split(separator)),
  regexMatch: onTexts((pattern, s) => !patternMistake(pattern) && goPattern(pattern).test(s)),
  semverCompare: onTexts(semverCompare),
  b64enc: onTexts((s) => base64Bytes(toBytes(s))),
  b64dec: TEMPLATE_FUNCTIONS['base64decode']!,
  sha256sum: onTexts((s) => bytesToHex(sha256(toBytes(s)))),
  trunc: fixed(2, ([n, s]) => (int(n) < 0 ? text(s).slice(int(n)) : text(s).slice(0, int(n)))),
  repeat: fixed(2, ([n, s]) => repeat(n, text(s))),
  indent: fixed(2, ([n, s]) => indented(n, s).slice(1)),
  nindent: fixed(2, ([n, s]) => indented(n, s)),
  toYaml: fixed(1, ([v]) => goYaml(data(v)).replace(/\n$/, '')),
  toJson: fixed(1, ([v]) => goJson(data(v))),
  fromYaml: onTexts((s) => parseValues(s, 'YAML')),
  fromJson: onTexts((s) => parseValues(s, 'JSON')),
  deepCopy: fixed(1, ([v]) => data(v)),
  kindIs: fixed(2, ([kind, v]) => kindOf(v) === kind),
  int: fixed(1, ([v]) => BigInt(int(v))),
  int64: fixed(1, ([v]) => BigInt(int(v))),
  add1: fixed(1, ([v]) => BigInt(int(v) + 1)),
  add: arithmetic((a, b) => a + b),
  sub: arithmetic((a, b) => a - b),
  mul: arithmetic((a, b) => a * b),
  div: arithmetic((a, b) => a / b),
  mod: arithmetic((a, b) => a % b),
  max: arithmetic((a, b) => (a > b ? a : b)),
  min: arithmetic((a, b) => (a < b ? a : b)),
  until: fixed(1, ([n]) => {
    checkCount(int(n));
    return Array.from({ length: int(n) }, (_, i) => BigInt(i));
  }),
  list: several(0, (args) => args),
  tuple: several(0, (args) => args),
  first: fixed(1, ([all]) => list(all)[0]),
  last: fixed(1, ([all]) => list(all).at(-1)),
  append: fixed(2, ([all, v]) => [...list(all), v]),
  concat: several(0, (args) => args.flatMap(list)),
  compact: fixed(1, ([all]) => list(all).filter(isTruth)),
  has: fixed(2, ([v, all]) => list(all).includes(v)),
  sortAlpha: fixed(1, ([all]) => present(list(all)).sort()),
  join: fixed(2, ([separator, all]) => present([all].flat()).join(text(separator))),
  dict: several(0, (args) =>
    Object.fromEntries(
      args.flatMap((key, i) => (i % 2 === 0 ? [[plainText(key), args[i + 1]]] : [])),
    ),
  ),
  get: fixed(2, ([m, key]) => (Object.hasOwn(dict(m), text(key)) ? dict(m)[text(key)] : '')),
  set: fixed(3, ([m, key, v]) => assign(m, { [text(key)]: v })),
  hasKey: fixed(2, ([m, key]) => Object.hasOwn(dict(m), text(key))),
  keys: several(0, (args) => args.map(dict).flatMap(sortedKeys)),
  pick: withKeys(true),
  omit: withKeys(false),
  merge: several(1, (args) =>
    assign(
      args[0],
      args.map(dict).reduceRight((a, b) => mergeValues(a, b)),
    ),
  ),
  mergeOverwrite: several(1, (args) =>
    assign(
      args[0],
      args.map(dict).reduce((a, b) => mergeValues(a, b)),
    ),
  ),
};
