import { isMap } from '../../../go/json/jsonValue.ts';
import { isSet, otherSchema } from './walkSchema.ts';
import type { SchemaProps } from './SchemaProps.ts';

function schemaBelow(s: SchemaProps, key: string): SchemaProps | undefined {
  return s.properties && Object.hasOwn(s.properties, key) ? s.properties[key] : otherSchema(s);
}

/** Whether a value is a null that the schema does not allow; it counts as absent. */
function isNoValue(v: unknown, s: SchemaProps | undefined): boolean {
  return v === null && s !== undefined && s.nullable !== true;
}

/**
 * Removes the nulls that the schema neither allows nor replaces by a default.
 * Models: apiextensions-apiserver PruneNonNullableNullsWithoutDefaults
 */
export function withoutNulls(v: unknown, s: SchemaProps | undefined): unknown {
  if (!s) return v;
  if (Array.isArray(v)) return v.map((x) => withoutNulls(x, s.items));
  if (!isMap(v)) return v;
  const out: Record<string, unknown> = {};
  for (const [k, x] of Object.entries(v)) {
    const below = schemaBelow(s, k);
    if (!isNoValue(x, below) || below?.default !== undefined) out[k] = withoutNulls(x, below);
  }
  return out;
}

function orDefault(v: unknown, s: SchemaProps | undefined): unknown {
  return defaultValue(isNoValue(v, s) ? (s?.default ?? v) : v, s);
}

/**
 * Applies a schema's defaults to what a value lacks, and to nulls that the schema does not allow.
 * Models: apiextensions-apiserver pkg/apiserver/schema/defaulting
 */
export function defaultValue(v: unknown, s: SchemaProps | undefined): unknown {
  if (!s) return v;
  if (Array.isArray(v)) return v.map((x) => orDefault(x, s.items));
  if (!isMap(v)) return v;
  const out: Record<string, unknown> = { ...v };
  for (const [k, p] of Object.entries(s.properties ?? {})) {
    if (!isSet(out, k) && p.default !== undefined) out[k] = p.default;
  }
  for (const k in out) out[k] = orDefault(out[k], schemaBelow(s, k));
  return out;
}
