import { isMap } from '../../../go/json/jsonValue.ts';
import { decode } from '../../fields/decode.ts';
import type { SchemaProps } from './SchemaProps.ts';
import { SCHEMA_PROPS } from './SchemaProps.ts';

export type JsonMap = Readonly<Record<string, unknown>>;

/** `additionalProperties` may also be a boolean, so it is stored as it was written. */
const decoded = new WeakMap<object, SchemaProps>();

/** The schema of other properties than the declared ones; undefined when there may be none. */
export function otherSchema(s: SchemaProps): SchemaProps | undefined {
  const other = s.additionalProperties;
  if (typeof other !== 'object') return undefined;
  if (!decoded.has(other)) decoded.set(other, decode(SCHEMA_PROPS, other).value as SchemaProps);
  return decoded.get(other);
}

/** Returns the schema of a property, declared or not. */
export function propertySchema(s: SchemaProps | undefined, name: string): SchemaProps | undefined {
  if (!s) return undefined;
  const own = s.properties;
  return own && Object.hasOwn(own, name) ? own[name] : otherSchema(s);
}

/** Calls `visit` for a schema and all nested ones, with the path used in errors. */
export function eachSchema(
  s: SchemaProps,
  path: string,
  visit: (s: SchemaProps, path: string) => void,
): void {
  visit(s, path);
  if (s.items) eachSchema(s.items, `${path}.items`, visit);
  const other = otherSchema(s);
  if (other) eachSchema(other, `${path}.additionalProperties`, visit);
  for (const [k, p] of Object.entries(s.properties ?? {})) {
    eachSchema(p, `${path}.properties[${k}]`, visit);
  }
}

const TEXT = { type: 'string' };
const META = { type: 'object', properties: { name: TEXT, generateName: TEXT } };

const whole = new WeakMap<SchemaProps, SchemaProps>();

/** Adds the standard object fields that rules may reference to a resource's schema. */
export function withMeta(s: SchemaProps): SchemaProps {
  let all = whole.get(s);
  if (!all) {
    const own = s.properties?.['metadata']?.properties;
    const metadata = { ...META, properties: { ...META.properties, ...own } };
    all = { ...s, properties: { ...s.properties, apiVersion: TEXT, kind: TEXT, metadata } };
    whole.set(s, all);
  }
  return all;
}

/** Whether a property is set. Inherited members such as `constructor` do not count. */
export function isSet(map: JsonMap, name: string): boolean {
  return Object.hasOwn(map, name) && map[name] !== undefined;
}

/** Returns the path of a property as rules and list types report it: a key of a map is in brackets. */
export function propertyPath(s: SchemaProps, path: string, name: string): string {
  if (!s.properties && otherSchema(s)) return `${path}[${name}]`;
  return path === '' ? name : `${path}.${name}`;
}

/** Returns the element of the old list with the same keys. */
export function oldItem(v: unknown, old: unknown, s: SchemaProps): unknown {
  const keys = s['x-kubernetes-list-type'] === 'map' ? s['x-kubernetes-list-map-keys'] : undefined;
  if (!keys || !isMap(v) || !Array.isArray(old)) return undefined;
  return old.find((o) => isMap(o) && keys.every((k) => o[k] === v[k])) as unknown;
}

/** Calls `visit` for a value and all nested ones that have a schema. */
export function eachValue(
  v: unknown,
  s: SchemaProps,
  path: string,
  visit: (v: unknown, s: SchemaProps, path: string) => void,
): void {
  visit(v, s, path);
  const { items } = s;
  if (Array.isArray(v) && items) v.forEach((x, i) => eachValue(x, items, `${path}[${i}]`, visit));
  if (!isMap(v)) return;
  for (const [k, x] of Object.entries(v)) {
    const below = propertySchema(s, k);
    if (below) eachValue(x, below, propertyPath(s, path, k), visit);
  }
}
