import { canonicalQuantity } from '../quantity.ts';
import { decode } from './decode.ts';
import type { Field, Struct } from './Field.ts';
import { struct } from './Field.ts';

/** Go's kind of a JSON value. */
function kindOf(v: unknown): string {
  if (Array.isArray(v)) return 'slice';
  if (typeof v === 'boolean') return 'bool';
  if (typeof v === 'number') return Number.isInteger(v) ? 'int64' : 'float64';
  return typeof v === 'string' ? 'string' : 'map';
}

const KINDS: Readonly<Record<string, string>> = {
  string: 'string',
  bool: 'bool',
  int32: 'int32',
  int64: 'int64',
  float64: 'float64',
};

/** Go can convert a number to a string, so that mismatch has its own error message. */
function scalarError(f: Field, v: unknown): string | undefined {
  const got = kindOf(v);
  const want = KINDS[f.type]!;
  if (got === want) return undefined;
  const number = want.startsWith('int') || want === 'float64';
  if (got === 'int64' && number) return undefined;
  const convertible = (got === 'int64' && want === 'string') || (got === 'float64' && number);
  if (convertible) return `cannot convert ${got} to ${f.go ?? want}`;
  return `unrecognized type: ${want}`;
}

/** Types with a custom unmarshaler are decoded from JSON and have their own errors. */
function ownError(f: Field, v: unknown): string | undefined {
  if (f.type === 'quantity' && canonicalQuantity(String(v)) !== undefined) return undefined;
  const { error } = decode(struct('v1.Value', { value: f }), { value: v });
  if (error?.startsWith('illegal base64')) return `error decoding from json: ${error}`;
  return error?.replace(/Go struct field \S+ of type/, 'Go value of type');
}

function listError(f: Field, v: unknown): string | undefined {
  if (!Array.isArray(v)) return `cannot restore slice from ${kindOf(v)}`;
  return first(v, (x) => fieldError(f.of!, x));
}

function first<T>(all: Iterable<T>, of: (x: T) => string | undefined): string | undefined {
  for (const x of all) {
    const error = of(x);
    if (error !== undefined) return error;
  }
  return undefined;
}

function fieldError(f: Field, v: unknown): string | undefined {
  if (v === null || v === undefined) return undefined;
  switch (f.type) {
    case 'any':
      return undefined;
    case 'struct':
      return convertError(f.struct!(), v);
    case 'list':
      return listError(f, v);
    case 'map':
      if (kindOf(v) !== 'map') return `cannot restore map from ${kindOf(v)}`;
      return first(Object.values(v), (x) => fieldError(f.of!, x));
    default:
      return KINDS[f.type] === undefined ? ownError(f, v) : scalarError(f, v);
  }
}

/**
 * Returns the API server's error when a merged object does not match the struct: the first one in
 * field order, without a path. Used for strategic merges and applies, which are not decoded from
 * JSON again.
 * Models: apimachinery pkg/runtime/converter.go FromUnstructured
 */
export function convertError(s: Struct, data: unknown): string | undefined {
  if (kindOf(data) !== 'map') return `cannot restore struct from: ${kindOf(data)}`;
  const from = data as Readonly<Record<string, unknown>>;
  return first(Object.entries(s.fields), ([name, f]) => fieldError(f, from[name]));
}
