import { isMap } from '../../../../go/json/jsonValue.ts';
import { isSet, otherSchema } from './walkSchema.ts';
import type { SchemaProps } from './SchemaProps.ts';

/** Whether a value is a null that the schema does not allow; it counts as absent. */
function isNoValue(v: unknown, s: SchemaProps | undefined): boolean {
  return v === null && s !== undefined && s.nullable !== true;
}

/**
 * Applies a schema's defaults to a value and removes nulls that the schema does not allow.
 * Models: apiextensions-apiserver pkg/apiserver/schema/defaulting
 */
export function defaultValue(v: unknown, s: SchemaProps | undefined): unknown {
  if (!s) return v;
  if (Array.isArray(v)) {
    return v.map((x) => defaultValue(isNoValue(x, s.items) ? (s.items?.default ?? x) : x, s.items));
  }
  if (!isMap(v)) return v;
  const out: Record<string, unknown> = { ...v };
  const own = s.properties ?? {};
  const other = otherSchema(s);
  for (const [k, p] of Object.entries(own)) {
    if (isNoValue(out[k], p)) delete out[k];
    if (!isSet(out, k) && p.default !== undefined) out[k] = p.default;
  }
  for (const k in out) {
    const below = Object.hasOwn(own, k) ? own[k] : other;
    if (isNoValue(out[k], below)) delete out[k];
    else out[k] = defaultValue(out[k], below);
  }
  return out;
}
