import { isMap } from '../../../engine/go/json/jsonValue.ts';

/** An untyped JSON object. */
export type Json = Readonly<Record<string, unknown>>;

const EMPTY: Json = {};

/** Returns the value at a path of names, `spec.template`; undefined where something is missing. */
export function valueAt(o: unknown, path: string): unknown {
  let at = o;
  for (const k of path.split('.')) {
    if (typeof at !== 'object' || at === null) return undefined;
    at = (at as Json)[k];
  }
  return at;
}

/** Returns the string at a path, or '' if missing. Converts numbers and booleans. */
export function textAt(o: unknown, path: string): string {
  const v = valueAt(o, path);
  if (typeof v === 'string') return v;
  return typeof v === 'number' || typeof v === 'boolean' ? String(v) : '';
}

/** Returns the number at a path, or undefined if missing. */
export function numberAt(o: unknown, path: string): number | undefined {
  const v = valueAt(o, path);
  return typeof v === 'number' ? v : undefined;
}

/** Returns whether the value at a path is `true`. */
export function isTrue(o: unknown, path: string): boolean {
  return valueAt(o, path) === true;
}

/** Returns the object at a path, or an empty one if missing. */
export function mapAt(o: unknown, path: string): Json {
  const v = valueAt(o, path);
  return isMap(v) ? v : EMPTY;
}

/** Returns the object at a path, or undefined. */
export function maybeMap(o: unknown, path: string): Json | undefined {
  const v = valueAt(o, path);
  return isMap(v) ? v : undefined;
}

/** Returns the list of objects at a path. */
export function listAt(o: unknown, path: string): readonly Json[] {
  const v = valueAt(o, path);
  return Array.isArray(v) ? (v as Json[]) : [];
}

/** Returns the list of strings at a path. */
export function textsAt(o: unknown, path: string): readonly string[] {
  const v = valueAt(o, path);
  return Array.isArray(v) ? v.map(String) : [];
}

/** Returns the string map at a path. */
export function labelsAt(o: unknown, path: string): Readonly<Record<string, string>> {
  return mapAt(o, path) as Readonly<Record<string, string>>;
}
