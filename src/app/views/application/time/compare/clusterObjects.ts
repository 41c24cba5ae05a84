// Reads the cluster's objects, and turns them back into manifests.
import { stringify } from 'yaml';
import type { Pod } from '../../../../../engine/api/core/pod/fields.ts';
import type { Service } from '../../../../../engine/api/core/service/fields.ts';
import { templateOf } from '../../../../../engine/api/helpers/podTemplate.ts';
import type { KubeObject } from '../../../../../engine/api/meta/ObjectMeta.ts';
import type { Inventory } from '../../../../../course/lessons/checks.ts';

/** The kinds that a comparison reads, in an order in which they can be created. */
export const READ_KINDS = [
  'Node',
  'Namespace',
  'PriorityClass',
  'StorageClass',
  'PersistentVolume',
  'LimitRange',
  'ResourceQuota',
  'ServiceAccount',
  'Role',
  'RoleBinding',
  'ConfigMap',
  'Secret',
  'PersistentVolumeClaim',
  'NetworkPolicy',
  'Service',
  'Deployment',
  'StatefulSet',
  'DaemonSet',
  'ReplicaSet',
  'ReplicationController',
  'CronJob',
  'Job',
  'Pod',
  'HorizontalPodAutoscaler',
  'PodDisruptionBudget',
];

/** Returns an object's key: `Service/default/web`. */
export function storedKey({ kind, metadata }: KubeObject): string {
  return [kind, metadata?.namespace, metadata?.name].filter(Boolean).join('/');
}

/** Returns the containers of a workload, including its init containers. */
export function containersOf(workload: KubeObject) {
  const { initContainers = [], containers = [] } = templateOf(workload)?.spec ?? {};
  return [...initContainers, ...containers];
}

/** Returns the images that some objects use, as they are written. */
export function imagesOf(objects: readonly KubeObject[]): readonly string[] {
  return [...new Set(objects.flatMap(containersOf).flatMap(({ image }) => image ?? []))];
}

/** Returns the Pods of a workload, or the Pod itself. */
export function podsOf({ objects }: Inventory, key: string): readonly Pod[] {
  const family = new Set(objects.filter((object) => storedKey(object) === key));
  for (const owner of family)
    for (const object of objects)
      if (object.metadata?.ownerReferences?.some(({ uid }) => uid === owner.metadata?.uid))
        family.add(object);
  return [...family].filter(({ kind }) => kind === 'Pod') as Pod[];
}

/** Returns the names in the fields that refer to a kind: `secretRef`, `configMap`, `imagePullSecrets`. */
export function namesUsed(value: unknown, kind: string, isReference = false): readonly unknown[] {
  if (typeof value !== 'object' || !value) return [];
  return Object.entries(value).flatMap(([field, inner]: [string, unknown]) =>
    isReference && /name$/i.test(field)
      ? [inner]
      : namesUsed(inner, kind, isReference || field.toLowerCase().includes(kind.toLowerCase())),
  );
}

/** Returns whether the selector of a Service matches the Pods of a workload. */
export function selects(service: KubeObject, workload: KubeObject): boolean {
  const labels = templateOf(workload)?.metadata?.labels ?? {};
  const selector = Object.entries((service as Service).spec?.selector ?? {});
  return selector.length > 0 && selector.every(([key, value]) => labels[key] === value);
}

/** The fields of `spec` that the cluster has chosen, by kind. */
const ASSIGNED: Readonly<Record<string, readonly string[] | undefined>> = {
  Pod: ['nodeName', 'priority'],
  Job: ['selector'],
  Service: ['clusterIP', 'clusterIPs'],
  PersistentVolume: ['claimRef'],
  PersistentVolumeClaim: ['volumeName'],
};

/** The labels and annotations that kubectl and the controllers write. */
const BOOKKEEPING =
  /^(?:kubectl|deployment|pv|volume|volume\.beta|batch)\.kubernetes\.io\/|^controller-uid$/;

/** Returns a manifest that recreates a stored object. */
export function manifestOf(stored: KubeObject): KubeObject {
  const {
    apiVersion,
    kind = '',
    metadata,
    status: _,
    spec,
    ...rest
  } = stored as KubeObject & { status?: unknown; spec?: object };
  const { name, namespace, labels, annotations } = metadata ?? {};
  const written = Object.entries(spec ?? {}).filter(
    ([field, value]) => value === 'None' || !ASSIGNED[kind]?.includes(field),
  );
  const manifest = {
    apiVersion,
    kind,
    metadata: { name, namespace, labels, annotations },
    ...rest,
    spec: spec && Object.fromEntries(written),
  };
  return JSON.parse(
    JSON.stringify(manifest, (field, value: unknown) =>
      BOOKKEEPING.test(field) ? undefined : value,
    ),
  ) as KubeObject;
}

/** Returns objects as one file. kubectl reads YAML 1.1, in which a word such as `on` needs quotes. */
export function manifestText(objects: Iterable<object>): string {
  const style = {
    version: '1.1',
    indentSeq: false,
    lineWidth: 0,
    aliasDuplicateObjects: false,
  } as const;
  return Array.from(objects, (object) => stringify(object, style)).join('---\n');
}
