import { isMap } from '../../../../go/json/jsonValue.ts';
import type { FieldError } from '../../meta/FieldError.ts';
import { duplicate } from '../../meta/FieldError.ts';
import type { SchemaProps } from './SchemaProps.ts';
import { propertySchema } from './walkSchema.ts';

/** Returns the identity of a list element. */
function identity(v: unknown, s: SchemaProps): unknown {
  if (s['x-kubernetes-list-type'] === 'set') return v;
  const from = isMap(v) ? v : {};
  const keys = s['x-kubernetes-list-map-keys'] ?? [];
  return Object.fromEntries(keys.filter((k) => from[k] !== undefined).map((k) => [k, from[k]]));
}

/**
 * Reports duplicate elements in set and map lists, each once.
 * Models: apiextensions-apiserver pkg/apiserver/schema/listtype
 */
export function checkListTypes(v: unknown, s: SchemaProps, path: string, out: FieldError[]): void {
  if (isMap(v)) {
    for (const [k, x] of Object.entries(v)) {
      const below = propertySchema(s, k);
      if (below) checkListTypes(x, below, path === '' ? k : `${path}.${k}`, out);
    }
  }
  if (!Array.isArray(v)) return;
  const type = s['x-kubernetes-list-type'];
  if (type === 'set' || type === 'map') {
    const seen = new Map<string, number>();
    v.forEach((x, i) => {
      const one = identity(x, s);
      const key = JSON.stringify(one);
      const times = seen.get(key) ?? 0;
      seen.set(key, times + 1);
      if (times === 1) out.push(duplicate(`${path}[${i}]`, one));
    });
  }
  const { items } = s;
  if (items) v.forEach((x, i) => checkListTypes(x, items, `${path}[${i}]`, out));
}
