import { isMap } from '../../../go/json/jsonValue.ts';
import type { JsonMap } from './walkSchema.ts';
import { otherSchema } from './walkSchema.ts';
import type { SchemaProps } from './SchemaProps.ts';

const META = new Set(['apiVersion', 'kind', 'metadata']);

/**
 * Removes fields that the schema does not declare, and adds their paths to `unknown`.
 * Models: apiextensions-apiserver pkg/apiserver/schema/pruning
 */
export function pruneValue(
  v: unknown,
  s: SchemaProps | undefined,
  path: string,
  { unknown, keeps = false }: { readonly unknown: string[]; readonly keeps?: boolean | undefined },
): unknown {
  const kept = keeps || s?.['x-kubernetes-preserve-unknown-fields'] === true;
  if (Array.isArray(v)) {
    return v.map((x, i) => pruneValue(x, s?.items, `${path}[${i}]`, { unknown, keeps: kept }));
  }
  return isMap(v) ? pruneMap(v, s, path, { unknown, kept }) : v;
}

function pruneMap(
  v: JsonMap,
  s: SchemaProps | undefined,
  path: string,
  { unknown, kept }: { readonly unknown: string[]; readonly kept: boolean },
): JsonMap {
  const out: Record<string, unknown> = {};
  const own = s?.properties ?? {};
  const other = s && otherSchema(s);
  const embedded = path === '' || s?.['x-kubernetes-embedded-resource'] === true;
  for (const [k, x] of Object.entries(v)) {
    const at = path === '' ? k : `${path}.${k}`;
    if (embedded && META.has(k)) out[k] = x;
    else if (Object.hasOwn(own, k)) out[k] = pruneValue(x, own[k], at, { unknown });
    else if (other) out[k] = pruneValue(x, other, at, { unknown });
    else if (kept || s?.additionalProperties === true) out[k] = x;
    else unknown.push(at);
  }
  return out;
}
