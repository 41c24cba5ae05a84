import { floatText } from '../floatText.ts';
import { isMap } from '../json/jsonValue.ts';
import { BEST_WIDTH, resolvesToText, writeScalar } from './yamlScalar.ts';

/** A longer key is written after `?`. */
const KEY_MAX = 128;

type Json = Readonly<Record<string, unknown>>;

interface Style {
  readonly width: number;
  /** Writes the key `<<` without quotes, as Go does, although it then reads back as a merge. */
  readonly plainMergeKey: boolean;
}

/**
 * Returns YAML as kubectl prints it: keys in natural order, lists not indented below their key,
 * plain texts folded after column `width`.
 * Models: sigs.k8s.io/yaml, go.yaml.in/yaml/v2 emitterc.go
 */
export function goYaml(value: unknown, given: Partial<Style> = {}): string {
  const style = { width: BEST_WIDTH, plainMergeKey: false, ...given };
  if (isFilledMap(value)) return mapLines(value, 0, '', style);
  if (isList(value)) return listLines(value, 0, '', style);
  return `${scalar(value, 2, 0, style)}\n`;
}

/** Lines of a mapping; `lead` precedes its first key, as `- ` in a list. */
function mapLines(m: Json, indent: number, lead: string, style: Style): string {
  const out: string[] = [];
  let first = lead;
  for (const k of Object.keys(m).sort(naturalOrder)) {
    const v = m[k];
    if (v === undefined) continue;
    const start = first === '' ? ' '.repeat(indent) : first;
    first = '';
    if (k.length > KEY_MAX || k.includes('\n')) {
      out.push(`${start}? ${scalar(k, indent + 2, indent + 2, style)}\n`);
      out.push(listLines([v], indent, '', style).replace('-', ':'));
      continue;
    }
    out.push(`${start}${keyText(k, style)}:`);
    entry(out, v, indent, style);
  }
  return out.join('');
}

/** Writes the value after a key and its colon. */
function entry(out: string[], v: unknown, indent: number, style: Style): void {
  const column = out.at(-1)!.length;
  if (isFilledMap(v)) out.push('\n', mapLines(v, indent + 2, '', style));
  else if (isList(v)) out.push('\n', listLines(v, indent, '', style));
  else out.push(` ${scalar(v, indent + 2, column + 1, style)}\n`);
}

function listLines(l: readonly unknown[], indent: number, lead: string, style: Style): string {
  const out: string[] = [];
  let first = lead;
  for (const v of l) {
    const start = `${first === '' ? ' '.repeat(indent) : first}- `;
    first = '';
    if (isFilledMap(v)) out.push(mapLines(v, indent + 2, start, style));
    else if (isList(v)) out.push(listLines(v, indent + 2, start, style));
    else out.push(`${start}${scalar(v, indent + 2, start.length, style)}\n`);
  }
  return out.join('');
}

function isFilledMap(v: unknown): v is Json {
  return isMap(v) && Object.values(v).some(isDefined);
}

function isList(v: unknown): v is readonly unknown[] {
  return Array.isArray(v) && v.length > 0;
}

function isDefined(v: unknown): boolean {
  return v !== undefined;
}

function scalar(v: unknown, indent: number, column: number, style: Style): string {
  if (v === null || v === undefined) return 'null';
  if (Array.isArray(v)) return '[]';
  if (typeof v === 'object') return '{}';
  if (typeof v === 'string') return writeScalar(v, indent, column, style.width);
  return typeof v === 'number' ? numberText(v) : String(v as boolean);
}

/** JSON numbers: integers as such, others in the shortest form. */
function numberText(v: number): string {
  return Number.isInteger(v) && v >= -(2 ** 63) && v < 2 ** 64 ? String(v) : floatText(v);
}

function keyText(k: string, style: Style): string {
  if (resolvesToText(k) && (k !== '<<' || style.plainMergeKey)) return writeScalar(k, 0, 0, 'key');
  return JSON.stringify(k);
}

const LETTER = /\p{L}/u;
const DIGIT = /\d/;

/** Models: go.yaml.in/yaml/v2 sorter.go keyList.Less */
export function naturalOrder(x: string, y: string): number {
  const a = Array.from(x);
  const b = Array.from(y);
  for (let i = 0; i < a.length && i < b.length; i++) {
    if (a[i] === b[i]) continue;
    const letterA = LETTER.test(a[i]!);
    const letterB = LETTER.test(b[i]!);
    if (letterA && letterB) return a[i]! < b[i]! ? -1 : 1;
    if (letterA || letterB) return letterB ? -1 : 1;
    return byNumber(a, b, i);
  }
  return a.length - b.length;
}

/** Runs of digits that begin at `i` are compared as numbers. */
function byNumber(a: readonly string[], b: readonly string[], i: number): number {
  let begin = 0;
  if (a[i] === '0' || b[i] === '0') {
    for (let j = i - 1; j >= 0 && DIGIT.test(a[j]!); j--) if (a[j] !== '0') begin = 1;
  }
  const na = run(a, i, begin);
  const nb = run(b, i, begin);
  if (na.value !== nb.value) return na.value - nb.value;
  if (na.end !== nb.end) return na.end - nb.end;
  return a[i]! < b[i]! ? -1 : 1;
}

function run(s: readonly string[], i: number, begin: number): { value: number; end: number } {
  let value = begin;
  let end = i;
  for (; end < s.length && DIGIT.test(s[end]!); end++) value = value * 10 + Number(s[end]);
  return { value, end };
}
