/** Group, version and kind. In a selector, a part that is absent or empty matches anything. */
export interface Gvk {
  readonly group?: string;
  readonly version?: string;
  readonly kind?: string;
}

/** A `Gvk` with name and namespace. */
export interface NamedGvk extends Gvk {
  readonly name?: string;
  readonly namespace?: string;
}

/** What identifies a resource at one step of a build. */
export interface ResourceId extends Required<NamedGvk> {
  /** The namespace by which ids are compared: `default` for none, or `CLUSTER`. */
  readonly scope: string;
}

/** The scope of a kind without namespaces. */
export const CLUSTER = '_non_namespaceable_';

/** Returns the group and version of an `apiVersion`. */
export function groupVersion(apiVersion: string): { group: string; version: string } {
  const at = apiVersion.indexOf('/');
  return { group: apiVersion.slice(0, Math.max(at, 0)), version: apiVersion.slice(at + 1) };
}

/** Returns whether every part that the selector has is equal in `gvk`. */
export function isSelected(gvk: Gvk, { group, version, kind }: Gvk): boolean {
  return (
    (!kind || kind === gvk.kind) &&
    (!group || group === gvk.group) &&
    (!version || version === gvk.version)
  );
}

/** Formats a `Gvk` as kustomize's messages do: `Service.v1.[noGrp]`. */
export function gvkText({ group, version, kind }: Gvk): string {
  return `${kind || '[noKind]'}.${version || '[noVer]'}.${group || '[noGrp]'}`;
}

/** Formats an id as kustomize's messages do: `Deployment.v1.apps/web.[noNs]`. */
export function idText(id: NamedGvk): string {
  return `${gvkText(id)}/${id.name || '[noName]'}.${id.namespace || '[noNs]'}`;
}

/** Returns a text that is the same for equal ids. */
export function idKey(id: ResourceId): string {
  return `${gvkText(id)}/${id.name}/${id.scope}`;
}

/** The kinds that come before and after all others. */
export interface KindOrder {
  readonly orderFirst?: readonly string[];
  readonly orderLast?: readonly string[];
}

const LEGACY_ORDER: KindOrder = {
  orderFirst:
    'Namespace ResourceQuota StorageClass CustomResourceDefinition ServiceAccount PodSecurityPolicy Role ClusterRole RoleBinding ClusterRoleBinding ConfigMap Secret Endpoints Service LimitRange PriorityClass PersistentVolume PersistentVolumeClaim Deployment StatefulSet CronJob PodDisruptionBudget'.split(
      ' ',
    ),
  orderLast: ['MutatingWebhookConfiguration', 'ValidatingWebhookConfiguration'],
};

/** Sorts by kind, then by group and version, namespace and name. What lacks a part comes last. */
export function sortedByKind<T>(
  items: readonly T[],
  idOf: (item: T) => NamedGvk,
  { orderFirst = [], orderLast = [] } = LEGACY_ORDER,
): T[] {
  const keyed = items.map((item) => {
    const { group, version, kind = '', namespace, name } = idOf(item);
    const first = orderFirst.lastIndexOf(kind);
    const rank = orderLast.lastIndexOf(kind) + 1 || (first < 0 ? 0 : first - orderFirst.length);
    // The real Namespace comes before custom kinds of that name.
    const noGroup = kind === 'Namespace' ? '' : '~G';
    const gvk = `${group || noGroup}_${version || '~V'}_${kind || '~K'}`;
    return { item, rank, text: `${gvk}\0${namespace || '~X'}|${name ?? ''}` };
  });
  keyed.sort((a, b) => a.rank - b.rank || Number(a.text > b.text) - Number(a.text < b.text));
  return keyed.map(({ item }) => item);
}
