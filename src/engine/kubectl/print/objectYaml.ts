import type { KubeObject } from '../../api/meta/ObjectMeta.ts';
import { withoutLastApplied } from '../apply/lastApplied.ts';
import { goYaml } from '../../go/yaml/goYaml.ts';

/** Objects of a list; undefined for any other object. */
export function listItems(o: KubeObject): readonly KubeObject[] | undefined {
  const { items } = o as { items?: readonly KubeObject[] };
  return o.kind?.endsWith('List') === true && Array.isArray(items) ? items : undefined;
}

/** Returns an object or a list as kubectl shows it unless `--show-managed-fields` is given. */
export function withoutManagedFields(o: KubeObject): KubeObject {
  const items = listItems(o);
  if (items) return { ...o, items: items.map(withoutManagedFields) } as KubeObject;
  if (o.metadata?.managedFields === undefined) return o;
  const { managedFields: _, ...metadata } = o.metadata;
  return { ...o, metadata };
}

/**
 * YAML of an object for a panel of the page or a file: as `kubectl get -o yaml` prints it, but long
 * texts stay on their line. Every reader of YAML 1.1 gets the same values back.
 */
export function objectYaml(o: unknown): string {
  const object = typeof o === 'object' && o !== null ? withoutManagedFields(o) : o;
  return goYaml(object, { width: Infinity });
}

const SERVER_META = new Set(['uid', 'resourceVersion', 'generation', 'creationTimestamp']);

/** YAML of an object as its user would write it: without status and what the API server adds. */
export function manifestYaml(o: KubeObject): string {
  const { status: _, ...rest } = withoutLastApplied(o) as KubeObject & { status?: unknown };
  const own = Object.entries(rest.metadata ?? {}).filter(
    ([k, v]) => !SERVER_META.has(k) && !(k === 'annotations' && Object.keys(v).length === 0),
  );
  return objectYaml({ ...rest, metadata: Object.fromEntries(own) });
}
