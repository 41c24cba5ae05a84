import { isMap } from '../../../go/json/jsonValue.ts';
import type { FieldError } from '../../meta/FieldError.ts';
import { duplicate, invalid } from '../../meta/FieldError.ts';
import type { SchemaProps } from './SchemaProps.ts';
import { eachValue } from './walkSchema.ts';

/** Returns the identity of a list element. */
function identity(v: unknown, s: SchemaProps): unknown {
  if (s['x-kubernetes-list-type'] === 'set') return v;
  const from = isMap(v) ? v : {};
  const keys = (s['x-kubernetes-list-map-keys'] ?? []).toSorted();
  return Object.fromEntries(keys.filter((k) => from[k] !== undefined).map((k) => [k, from[k]]));
}

function checkList(v: readonly unknown[], s: SchemaProps, path: string, out: FieldError[]): void {
  const type = s['x-kubernetes-list-type'];
  if (type !== 'set' && type !== 'map') return;
  const odd = type === 'map' ? v.findIndex((x) => x !== null && !isMap(x)) : -1;
  if (odd >= 0) {
    out.push(invalid(`${path}[${odd}]`, v[odd], 'must be an object for an array of list-type map'));
    return;
  }
  const seen = new Map<string, number>();
  v.forEach((x, i) => {
    const one = identity(x, s);
    const key = JSON.stringify(one);
    const times = seen.get(key) ?? 0;
    seen.set(key, times + 1);
    if (times === 1) out.push(duplicate(`${path}[${i}]`, one));
  });
}

/**
 * Reports duplicate elements in set and map lists, each once.
 * Models: apiextensions-apiserver pkg/apiserver/schema/listtype
 */
export function checkListTypes(o: unknown, schema: SchemaProps): readonly FieldError[] {
  const out: FieldError[] = [];
  eachValue(o, schema, '', (v, s, path) => {
    if (Array.isArray(v)) checkList(v, s, path, out);
  });
  return out;
}
