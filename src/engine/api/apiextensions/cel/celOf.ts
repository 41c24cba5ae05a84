import { base64Decode } from '../../../go/base64.ts';
import { isMap } from '../../../go/json/jsonValue.ts';
import type { SchemaProps } from '../schema/SchemaProps.ts';
import { otherSchema } from '../schema/walkSchema.ts';
import type { CelValue } from './CelValue.ts';
import { UNORDERED } from './CelValue.ts';
import { readDuration, readTimestamp } from './functions/times.ts';
import { escapedName } from './schemaType.ts';

const plain = new WeakMap<object, CelValue>();

/** Converts JSON without a schema; whole numbers become `int`. */
export function celOf(v: unknown): CelValue {
  if (typeof v === 'number') return Number.isInteger(v) ? BigInt(v) : v;
  if (typeof v !== 'object' || v === null) return (v ?? null) as CelValue;
  let value = plain.get(v);
  if (value === undefined) {
    const entries = Array.isArray(v) ? [] : Object.entries(v).filter(([, x]) => x !== undefined);
    value = Array.isArray(v) ? v.map(celOf) : new Map(entries.map(([k, x]) => [k, celOf(x)]));
    plain.set(v, value);
  }
  return value;
}

/** Converts a string by its format. An invalid one stays a string, which the schema rejects. */
function textOf(v: string, format: string): CelValue {
  if (format === 'date') return readTimestamp(`${v}T00:00:00Z`) ?? v;
  if (format === 'date-time') return readTimestamp(v) ?? v;
  if (format === 'duration') return readDuration(v) ?? v;
  if (format !== 'byte') return v;
  return Uint8Array.from(base64Decode(v), (c) => c.charCodeAt(0));
}

function listOf(v: readonly unknown[], s: SchemaProps): CelValue {
  const out = v.map((x) => (s.items ? celBySchema(x, s.items) : celOf(x)));
  const type = s['x-kubernetes-list-type'];
  const keys = s['x-kubernetes-list-map-keys'] ?? [];
  if (type === 'set' || type === 'map')
    UNORDERED.set(
      out,
      keys.map((k) => escapedName(k) ?? k),
    );
  return out;
}

/**
 * Converts JSON by its schema: a whole number may become a `double`, a string a timestamp.
 * Models: apiserver pkg/cel/common UnstructuredToVal
 */
export function celBySchema(v: unknown, s: SchemaProps): CelValue {
  if (v === null || v === undefined || s['x-kubernetes-int-or-string']) return celOf(v);
  if (typeof v === 'string') return textOf(v, s.format ?? '');
  if (typeof v === 'number') return s.type === 'number' ? v : celOf(v);
  if (Array.isArray(v)) return listOf(v, s);
  if (!isMap(v)) return celOf(v);
  const other = otherSchema(s);
  const out = new Map<string, CelValue>();
  for (const [k, x] of Object.entries(v)) {
    const own = s.properties?.[k];
    const name = other ? k : escapedName(k);
    const inner = own ?? other;
    if (name !== undefined) out.set(name, inner ? celBySchema(x, inner) : celOf(x));
  }
  return out;
}
