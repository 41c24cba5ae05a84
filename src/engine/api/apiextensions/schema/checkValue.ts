import { equalJson, isMap } from '../../../go/json/jsonValue.ts';
import { goPattern, patternMistake } from '../../../go/regexp.ts';
import type { FieldError } from '../../meta/FieldError.ts';
import { invalid, notSupported, required, tooLong, tooMany } from '../../meta/FieldError.ts';
import { failsFormat, knownFormat } from './formats.ts';
import type { SchemaProps } from './SchemaProps.ts';
import type { JsonMap } from './walkSchema.ts';
import { isSet, oldItem, otherSchema } from './walkSchema.ts';

/** Path of errors without a field, as Go prints a nil path. */
export const NOWHERE = '<nil>';

const FLOAT32_MAX = 3.4028235e38;

/** The place of a value, and the value that an update replaces there. */
interface Place {
  readonly path: string;
  readonly old?: unknown;
}

const isInt64 = (v: number): boolean => Number.isInteger(v) && Math.abs(v) <= 2 ** 63;

/** Returns a JSON value's type as schemas name it. */
export function jsonType(v: unknown): string {
  if (v === null) return 'null';
  if (Array.isArray(v)) return 'array';
  if (typeof v === 'number') return isInt64(v) ? 'integer' : 'number';
  return typeof v;
}

function wrongType(path: string, want: string, got: string): FieldError {
  const message = `Invalid value: "${got}": ${path} in body must be of type ${want}: "${got}"`;
  return { type: 'FieldValueTypeInvalid', field: path, message };
}

function checkType(v: unknown, s: SchemaProps, path: string, out: FieldError[]): void {
  const own = s.type ? [s.type] : [];
  const types = s['x-kubernetes-int-or-string'] ? ['integer', 'string'] : own;
  const got = jsonType(v);
  if (types.length === 0 || types.includes(got)) return;
  if (got === 'null' && s.nullable) return;
  if (got === 'integer' && types.includes('number')) return;
  const format = got === 'null' ? '' : knownFormat(s);
  const isSequence = got === 'string' || got === 'array';
  if (format && !isSequence) {
    out.push(wrongType(path, format, { integer: 'int64', number: 'float64' }[got] ?? ''));
  } else if (!format || s.type !== 'string') out.push(wrongType(path, types.join(','), got));
}

function checkText(v: string, s: SchemaProps, path: string, out: FieldError[]): void {
  const length = Array.from(v).length;
  const { maxLength: max, minLength: min, pattern } = s;
  if (max !== undefined && length > max) out.push(tooLong(path, max));
  else if (min !== undefined && length < min) {
    out.push(invalid(path, v, `${path} in body should be at least ${min} chars long`));
  } else if (pattern && patternMistake(pattern) !== undefined) {
    // A definition in a stored state can have a pattern that only JavaScript accepts.
    const why = `but pattern is invalid: ${patternMistake(pattern)}`;
    out.push(invalid(path, v, `${path} in body should match '${pattern}, ${why}'`));
  } else if (pattern && !goPattern(pattern).test(v)) {
    out.push(invalid(path, v, `${path} in body should match '${pattern}'`));
  }
  if (failsFormat(v, knownFormat(s))) out.push(wrongType(path, s.format!, v));
}

function fitsType(v: number, s: SchemaProps): boolean {
  if (s.type !== 'integer') return knownFormat(s) !== 'float' || Math.abs(v) <= FLOAT32_MAX;
  return s.format === 'int32' ? (v | 0) === v : isInt64(v);
}

/** Allows for the rounding of decimal fractions. */
function isMultiple(v: number, of: number): boolean {
  if (isInt64(v) && isInt64(of)) return v % of === 0;
  const times = of < 1 ? (1 / of) * v : v / of;
  const whole = Math.trunc(times);
  return Math.abs(times - whole) <= 1e-9 * (Math.abs(times) + Math.abs(whole));
}

function checkNumber(v: number, s: SchemaProps, path: string, out: FieldError[]): void {
  const wrong = (text: string): void => void out.push(invalid(path, v, `${path} in body ${text}`));
  if (!fitsType(v, s)) {
    const format = knownFormat(s) ? `with format ${s.format}` : '(default format)';
    out.push(invalid(NOWHERE, '', `Checked value must be of type ${s.type} ${format} in ${path}`));
  }
  // An integer is compared with the integer part of each bound.
  const [of, min, max] = [s.multipleOf, s.minimum, s.maximum].map((bound) =>
    bound !== undefined && isInt64(v) && fitsType(bound, s) ? Math.trunc(bound) : bound,
  );
  if (of !== undefined && of <= 0) {
    out.push(invalid(path, of, `factor MultipleOf declared for ${path} must be positive: ${of}`));
  } else if (of !== undefined && !isMultiple(v, of)) wrong(`should be a multiple of ${of}`);
  if (min !== undefined) {
    if (s.exclusiveMinimum && v <= min) wrong(`should be greater than ${min}`);
    else if (v < min) wrong(`should be greater than or equal to ${min}`);
  }
  if (max === undefined) return;
  if (s.exclusiveMaximum && v >= max) wrong(`should be less than ${max}`);
  else if (v > max) wrong(`should be less than or equal to ${max}`);
}

function checkList(
  v: readonly unknown[],
  s: SchemaProps,
  { path, old }: Place,
  out: FieldError[],
): void {
  const { items, minItems: min, maxItems: max } = s;
  if (items)
    v.forEach((x, i) =>
      checkValue(x, items, { path: `${path}[${i}]`, old: oldItem(x, old, s) }, out),
    );
  if (min !== undefined && v.length < min) {
    out.push(invalid(path, v.length, `${path} in body should have at least ${min} items`));
  }
  if (max !== undefined && v.length > max) out.push(tooMany(path, v.length, max));
}

function checkMap(v: JsonMap, s: SchemaProps, { path, old }: Place, out: FieldError[]): void {
  const count = Object.keys(v).length;
  const { minProperties: min, maxProperties: max, properties = {} } = s;
  const below = (k: string): Place => ({
    path: path === '' ? k : `${path}.${k}`,
    old: isMap(old) && isSet(old, k) ? old[k] : undefined,
  });
  if (min !== undefined && count < min) {
    out.push(invalid(path, count, `${path} in body should have at least ${min} properties`));
  }
  if (max !== undefined && count > max) out.push(tooMany(path, count, max));
  const other = otherSchema(s);
  for (const [k, x] of Object.entries(v)) {
    if (other && !Object.hasOwn(properties, k)) checkValue(x, other, below(k), out);
  }
  for (const [k, p] of Object.entries(properties)) {
    if (isSet(v, k)) checkValue(v[k], p, below(k), out);
  }
  for (const k of s.required ?? []) if (!isSet(v, k)) out.push(required(below(k).path));
}

function mistakes(v: unknown, s: SchemaProps, path: string): readonly FieldError[] {
  const out: FieldError[] = [];
  checkValue(v, s, { path }, out);
  return out;
}

/** Counts the checks that a schema makes of a value. Models: Result.MatchCount */
function countChecks(v: unknown, s: SchemaProps): number {
  const parts: (readonly [unknown, SchemaProps])[] = (s.allOf ?? []).map((x) => [v, x]);
  for (const all of [s.anyOf, s.oneOf]) {
    if (all?.length)
      parts.push([v, all.find((x) => mistakes(v, x, '').length === 0) ?? nearest(v, all)]);
  }
  const { items, properties = {} } = s;
  if (Array.isArray(v) && items) for (const x of v) parts.push([x, items]);
  if (isMap(v))
    for (const [k, p] of Object.entries(properties)) if (isSet(v, k)) parts.push([v[k], p]);
  const byType = { string: knownFormat(s) ? 3 : 1, integer: 2, number: 2, array: 2, object: 1 }[
    jsonType(v)
  ];
  const own = 4 + (s.type ? 2 : 0) + (byType ?? 0);
  return parts.reduce((sum, [x, part]) => sum + countChecks(x, part), own);
}

/** Returns the first of the alternatives that make the most checks. */
function nearest(v: unknown, all: readonly SchemaProps[]): SchemaProps {
  const counts = all.map((x) => countChecks(v, x));
  return all[counts.indexOf(Math.max(...counts))]!;
}

/** Models: kube-openapi validate schemaPropsValidator */
function checkCombined(v: unknown, s: SchemaProps, path: string, out: FieldError[]): void {
  const say = (text: string): void => {
    out.push(invalid(NOWHERE, '', `${JSON.stringify(path)} must ${text}`));
  };
  const { anyOf = [], oneOf = [], allOf = [], not } = s;
  const any = anyOf.map((x) => mistakes(v, x, path));
  if (any.length > 0 && any.every((m) => m.length > 0)) {
    say('validate at least one schema (anyOf)');
    out.push(...any[anyOf.indexOf(nearest(v, anyOf))]!);
  }
  const one = oneOf.map((x) => mistakes(v, x, path));
  const valid = one.filter((m) => m.length === 0).length;
  if (one.length > 0 && valid !== 1) {
    const found = valid === 0 ? 'Found none valid' : `Found ${valid} valid alternatives`;
    say(`validate one and only one schema (oneOf). ${found}`);
    if (valid === 0) out.push(...one[oneOf.indexOf(nearest(v, oneOf))]!);
  }
  const all = allOf.map((x) => mistakes(v, x, path));
  out.push(...all.flat());
  const failed = all.filter((m) => m.length > 0).length;
  if (failed > 0) {
    say(`validate all the schemas (allOf)${failed === all.length ? '. None validated' : ''}`);
  }
  if (not && mistakes(v, not, path).length === 0) say('not validate the schema (not)');
}

function checkEnum(v: unknown, s: SchemaProps, path: string, out: FieldError[]): void {
  // Go converts the value to the type of each choice.
  const isSame = (e: unknown): boolean =>
    equalJson(e, v) || (typeof v === 'number' && e === Math.trunc(v));
  if (!s.enum?.length || s.enum.some(isSame)) return;
  const values = s.enum.map((e) => (typeof e === 'string' ? e : JSON.stringify(e)));
  out.push(notSupported(path, v, values));
}

/**
 * Validates a value by its schema. A value that an update leaves unchanged is valid.
 * Models: kube-openapi pkg/validation/validate; apiextensions-apiserver validation/ratcheting.go
 */
export function checkValue(v: unknown, s: SchemaProps, at: Place, out: FieldError[]): void {
  const { path, old } = at;
  if (old !== undefined && equalJson(v, old)) return;
  checkType(v, s, path, out);
  if (v !== null) {
    checkCombined(v, s, path, out);
    if (typeof v === 'string') checkText(v, s, path, out);
    else if (typeof v === 'number') checkNumber(v, s, path, out);
    else if (Array.isArray(v)) checkList(v, s, at, out);
  }
  checkEnum(v, s, path, out);
  if (isMap(v)) checkMap(v, s, at, out);
}
