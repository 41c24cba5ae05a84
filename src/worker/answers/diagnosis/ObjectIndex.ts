import type { Definition } from '../../../engine/api/apiextensions/customresourcedefinition/fields.ts';
import { gatewayRefs } from '../../../engine/addons/gateway/rules/attachments.ts';
import { targetKey } from '../../../engine/addons/gateway/rules/references.ts';
import type { KubeEvent } from '../../../engine/api/core/event/fields.ts';
import type { Node } from '../../../engine/api/core/node/fields.ts';
import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import type { HTTPRoute } from '../../../engine/api/gateway/fields.ts';
import { GATEWAY_GROUP } from '../../../engine/api/gateway/fields.ts';
import {
  isWorkload,
  templateOf,
  WORKLOAD_RESOURCES,
} from '../../../engine/api/helpers/podTemplate.ts';
import { KINDS } from '../../../engine/api/kinds.ts';
import { isForeignKind, productsOf } from '../../../engine/api/operators/productsOf.ts';
import type { Stored } from '../../read/ObjectSource.ts';
import { labelTexts } from '../../read/Workload.ts';
import { objectKey } from '../../read/StoredObjects.ts';
import { pressuresOf } from '../../rows/nodeRow.ts';
import { claimKeysOf } from '../storage/StorageLookup.ts';

/** The kinds that admission reads for a Pod or a claim, by resource. */
export const ADMISSION_KINDS: ReadonlyMap<string, string> = new Map(
  KINDS.filter(({ kind }) =>
    /^(?:Namespace|LimitRange|ResourceQuota|ServiceAccount|(?:Priority|Runtime|Storage)Class|Mutating.+|Validating.+)$/.test(
      kind,
    ),
  ).map(({ resource, kind }) => [resource, kind]),
);

/** The resources that rules read. */
const RESOURCES = new Set([
  ...'clusterrolebindings clusterroles rolebindings roles'.split(' '),
  ...WORKLOAD_RESOURCES.values(),
  ...ADMISSION_KINDS.keys(),
  ...`apiservices configmaps controllerrevisions endpointslices events horizontalpodautoscalers
  ingressclasses ingresses namespaces networkpolicies persistentvolumeclaims persistentvolumes
  poddisruptionbudgets pods resourcequotas secrets serviceaccounts services storageclasses`.split(
    /\s+/,
  ),
]);

/** Returns whether an object is deleted and waits for a finalizer. */
export function isHeld({ metadata }: Stored): boolean {
  return metadata?.deletionTimestamp !== undefined && Boolean(metadata.finalizers?.length);
}

/** Returns the condition of a CustomResourceDefinition whose names are taken. */
export function nameConflictOf(o: object) {
  const { status } = o as Definition;
  return status?.conditions?.find((c) => c.type === 'NamesAccepted' && c.status === 'False');
}

/**
 * Returns an object if rules read it. Of other kinds those are the held ones, those of operators,
 * the Nodes that are cordoned or under pressure, and the definitions with a conflict.
 */
export function ifRead(resource: string, o: Stored | undefined): Stored | undefined {
  if (!o || RESOURCES.has(resource) || resource.startsWith(`${GATEWAY_GROUP}/`) || isHeld(o))
    return o;
  if (o.kind === 'CustomResourceDefinition') return nameConflictOf(o) && o;
  if (resource.includes('/') && isForeignKind(o.kind) && productsOf(o)) return o;
  const node = resource === 'nodes' ? (o as Node) : undefined;
  return node?.spec?.unschedulable || pressuresOf(node).length > 0 ? o : undefined;
}

function workloadTags(o: Stored, namespace: string): readonly string[] {
  const { metadata, spec } = templateOf(o) ?? {};
  const isController = spec?.containers?.some((c) => c.image?.includes('ingress-nginx/controller'));
  return [
    `workloads ${namespace}`,
    ...labelTexts(metadata?.labels).map((label) => `label ${label} ${namespace}`),
    ...(isController ? ['ingress controllers'] : []),
  ];
}

/** Returns the names of the groups to which an object belongs. */
export function tagsOf(o: Stored): readonly string[] {
  if (o.kind === 'Event') return [`about ${(o as KubeEvent).involvedObject?.uid}`];
  const { namespace = '', name, ownerReferences = [] } = o.metadata ?? {};
  const tags = ownerReferences.map(({ uid }) => `owner ${uid}`);
  if (o.kind === 'Pod') tags.push(...claimKeysOf(o as Pod).map((claim) => `uses ${claim}`));
  else tags.push(`kind ${o.kind} ${namespace}`);
  if (o.kind === 'Service') tags.push(`service ${name}`);
  if (o.kind === 'Secret') tags.push(`secret ${name}`);
  const products = productsOf(o);
  if (products) tags.push(`creates ${products.isAnywhere ? '' : namespace}`);
  if (o.kind === 'Gateway') tags.push(`gateway ${name}`);
  for (const ref of o.kind === 'HTTPRoute' ? gatewayRefs(o as HTTPRoute) : [])
    tags.push(`parent Gateway/${targetKey(o, ref)}`);
  return isWorkload(o) ? tags.concat(workloadTags(o, namespace)) : tags;
}

/** Returns the kinds, each with a Namespace or '' for all, without which a tag's group is incomplete. */
export function kindsOfTag(tag: string): readonly (readonly [kind: string, namespace: string])[] {
  const [sort, first = '', second = ''] = tag.split(' ');
  const workloads = (namespace: string) =>
    [...WORKLOAD_RESOURCES.keys()].map((kind) => [kind, namespace] as const);
  if (sort === 'kind') return [[first, second]];
  if (sort === 'workloads') return workloads(first);
  if (sort === 'label') return workloads(second);
  return sort === 'ingress' ? workloads('') : [];
}

/** Objects by the page's keys, and by tag. */
export class ObjectIndex {
  readonly objects = new Map<string, Stored>();
  readonly #tagged = new Map<string, Set<string>>();

  keysOf(tag: string): Iterable<string> {
    return this.#tagged.get(tag) ?? [];
  }

  sizeOf(tag: string): number {
    return this.#tagged.get(tag)?.size ?? 0;
  }

  /** Adds, replaces or removes an object. Returns its key with its old and new tags. */
  replace(old: Stored | undefined, now: Stored | undefined): readonly string[] {
    const key = objectKey((now ?? old)!);
    const [before, after] = [old ? tagsOf(old) : [], now ? tagsOf(now) : []];
    for (const tag of before) {
      const keys = this.#tagged.get(tag);
      if (keys?.delete(key) && keys.size === 0) this.#tagged.delete(tag);
    }
    for (const tag of after) this.#tagged.set(tag, (this.#tagged.get(tag) ?? new Set()).add(key));
    if (now) this.objects.set(key, now);
    else this.objects.delete(key);
    return [key, ...before, ...after];
  }
}
