import type { StatefulSet } from '../../../engine/api/apps/statefulset/fields.ts';
import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import { POD_KIND } from '../../../engine/api/core/pod/pod.ts';
import type { PodTemplate } from '../../../engine/api/helpers/podTemplate.ts';
import { templateOf, templatePath } from '../../../engine/api/helpers/podTemplate.ts';
import { aggregate } from '../../../engine/api/helpers/podTotals.ts';
import { LAST_APPLIED } from '../../../engine/api/meta/lastApplied.ts';
import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import { claimsOf } from '../../../engine/controllers/statefulset/identity.ts';
import type { FieldPath } from '../../../protocol/problems.ts';
import { valueOf } from './amounts.ts';

/** An object that admission or the scheduler judges. */
export interface Judged {
  readonly object: KubeObject;
  /** The same as its author wrote it, without defaults. It can have any shape. */
  readonly written: unknown;
  /** The path of `written` in its manifest. */
  readonly at: FieldPath;
}

/** Returns the manifest that was last applied. Unlike the object, it has no defaults. */
export function lastApplied(object: KubeObject | undefined): unknown {
  try {
    return JSON.parse(object?.metadata?.annotations?.[LAST_APPLIED] ?? 'null');
  } catch {
    return undefined;
  }
}

export function isWritten({ written }: Judged, field: FieldPath): boolean {
  return field.reduce((at, step) => (at as Record<string, unknown>)?.[step], written) !== undefined;
}

/** Pairs an object with its own manifest, or a Pod with its workload's template. */
export function judgedAs(object: KubeObject, workload = object): Judged {
  const at = object.kind === 'Pod' ? (templatePath(workload.kind ?? '') ?? []) : [];
  return {
    object,
    at,
    written: at.length > 0 ? templateOf(workload) : (lastApplied(object) ?? object),
  };
}

/** Returns the Pod that a template asks for, as admission first sees it. */
export function podFrom({ metadata, spec = {} }: PodTemplate, namespace: string): Pod {
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { ...metadata, namespace }, spec };
  return POD_KIND.defaults(pod);
}

/** Returns what a controller creates for one replica: a Pod, and for a StatefulSet its claims. */
export function replicaOf(workload: KubeObject, maker = workload): readonly [Judged, ...Judged[]] {
  const { metadata: { labels = {}, annotations = {} } = {}, spec } = templateOf(maker) ?? {};
  const set = workload as StatefulSet;
  // The template's own volumes keep their positions, so that fields apply to it.
  const volumes = new Map(spec?.volumes?.map((volume) => [volume.name, volume]));
  for (const { metadata: { name = '' } = {} } of set.spec?.volumeClaimTemplates ?? [])
    volumes.set(name, { name, persistentVolumeClaim: { claimName: name } });
  const { name = '', namespace = '' } = workload.metadata ?? {};
  const template = {
    metadata: { name, labels, annotations },
    spec: { ...spec, volumes: [...volumes.values()] },
  };
  const claims = claimsOf(set, 0).map((written, i) => ({
    object: { ...written, apiVersion: 'v1', kind: 'PersistentVolumeClaim' },
    written,
    at: ['spec', 'volumeClaimTemplates', i],
  }));
  return [judgedAs(podFrom(template, namespace), workload), ...claims];
}

/** Returns a Pod's containers with their fields, in the order in which admission checks their resources. */
export function containersIn({ object }: Judged) {
  return (['containers', 'initContainers'] as const).flatMap((list) =>
    ((object as Pod).spec?.[list] ?? []).map((container, i) => ({
      ...container,
      field: ['spec', list, i],
      keepsRunning: list === 'containers' || container.restartPolicy === 'Always',
    })),
  );
}

/** Returns the container that adds most to a Pod's total. An init container counts only if it raises the total. */
function largestContainer(judged: Judged, list: 'requests' | 'limits', resource: string) {
  const { spec = {} } = judged.object as Pod;
  const all = containersIn(judged);
  const running = all.filter(({ keepsRunning }) => keepsRunning);
  const total = (of: typeof spec) =>
    valueOf(aggregate(of, (one) => one.resources?.[list])[resource]);
  const amount = (one: (typeof all)[number]) => valueOf(one.resources?.[list]?.[resource]);
  // A Pod's own request defaults to that of its containers, if they have any.
  const isOwn = isWritten(judged, ['spec', 'resources', list, resource]) || total(spec) === 0;
  if (isOwn && spec.resources?.[list]?.[resource]) return undefined;
  const counted =
    total(spec) > total({ containers: running }) ? all.filter((one) => !one.keepsRunning) : running;
  return counted.sort((a, b) => amount(b) - amount(a))[0];
}

/** Returns the field that sets an amount of a named container, or else most of the object's. */
export function amountField(
  judged: Judged,
  of: 'request' | 'limit',
  resource: string,
  container = '',
): FieldPath {
  const { field = ['spec'] } =
    (container
      ? containersIn(judged).find(({ name }) => name === container)
      : largestContainer(judged, `${of}s`, resource)) ?? {};
  const own = [...field, 'resources', `${of}s`, resource];
  const limit = [...field, 'resources', 'limits', resource];
  // A limit without a request is also the request.
  return !isWritten(judged, own) && isWritten(judged, limit) ? limit : own;
}
