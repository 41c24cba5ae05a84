import type { KubeObject } from '../../engine/api/meta/ObjectMeta.ts';
import { isMap } from '../../go/json/jsonValue.ts';

/** An object on its way through kustomizations. */
export interface Resource {
  object: KubeObject;
  /** Its earlier names and the current one. References and patches may use any of them. */
  readonly names: string[];
  /** Gets the hash of its content as a suffix at the end. */
  readonly hashed?: boolean;
}

/** Returns a copy in which `change` has replaced each map. `path` has the keys above it: `.spec.containers`. */
export function mapDeep<T>(
  value: T,
  change: (map: Record<string, unknown>, path: string) => unknown,
  path = '',
): T {
  if (Array.isArray(value)) return value.map((item: unknown) => mapDeep(item, change, path)) as T;
  if (!isMap(value)) return value;
  const entries = Object.entries(value).map(
    ([k, v]) => [k, mapDeep(v, change, `${path}.${k}`)] as const,
  );
  return change(Object.fromEntries(entries), path) as T;
}

/** Renames a resource. */
export function rename(r: Resource, name: string): void {
  r.object = { ...r.object, metadata: { ...r.object.metadata, name } };
  r.names.push(name);
}
