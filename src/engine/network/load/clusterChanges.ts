import type { Deployment } from '../../api/apps/deployment/fields.ts';
import type { Node } from '../../api/core/node/fields.ts';
import type { Pod } from '../../api/core/pod/fields.ts';
import type { EndpointSlice } from '../../api/discovery/endpointslice/fields.ts';
import type { KubeObject } from '../../api/meta/ObjectMeta.ts';
import { equalJson } from '../../go/json/jsonValue.ts';
import type { PLog } from '../../sim/PLog.ts';

/** A change of the cluster that users may notice. etcd's own history has no times, and is soon compacted. */
export interface ClusterChange {
  /** When it was noticed, µs. */
  readonly at: number;
  readonly kind:
    | 'notReady'
    | 'ready'
    | 'nodeAdded'
    | 'nodeRemoved'
    | 'endpoints'
    | 'evicted'
    | 'podDeleted'
    | 'podCreated'
    | 'scaled'
    | 'rollout';
  /** Of the node, the Service, the workload, or a Pod's controller. */
  readonly name: string;
  /** The new number of replicas, or the gain in ready endpoints. */
  readonly count?: number;
}

/** What is read of etcd's store. */
export interface ObjectHistory {
  readonly revision: number;
  readonly history: Pick<PLog<Write>, 'at' | 'first' | 'end'>;
}

interface Write {
  readonly revision: number;
  readonly kv: { readonly value: unknown };
  readonly prev: { readonly value: unknown } | undefined;
}

type Found = Omit<ClusterChange, 'at'> | undefined;

/** A second keeps this many changes. Those of Pods stop earlier, so that they crowd out no cause of an outage. */
const CHANGES_MAX = { all: 80, pods: 40 };

const nameOf = (object: KubeObject | undefined): string => object?.metadata?.name ?? '';

const holds = (object: Node | Pod | undefined, type: string): boolean =>
  object?.status?.conditions?.some((c) => c.type === type && c.status === 'True') === true;

function ofNode(old: Node | undefined, node: Node | undefined): Found {
  const name = nameOf(old ?? node);
  if (!old || !node) return { kind: node ? 'nodeAdded' : 'nodeRemoved', name };
  const isReady = holds(node, 'Ready');
  return isReady === holds(old, 'Ready')
    ? undefined
    : { kind: isReady ? 'ready' : 'notReady', name };
}

function ofSlice(old: EndpointSlice | undefined, slice: EndpointSlice | undefined): Found {
  const [before = [], after = []] = [old, slice].map((version) =>
    version?.endpoints
      ?.flatMap((e) => (e.conditions?.ready === false ? [] : (e.addresses ?? [])))
      .sort(),
  );
  const name = (old ?? slice)?.metadata?.labels?.['kubernetes.io/service-name'] ?? '';
  return equalJson(before, after)
    ? undefined
    : { kind: 'endpoints', name, count: after.length - before.length };
}

const hasLeft = (pod: Pod | undefined): boolean =>
  !pod || pod.metadata?.deletionTimestamp !== undefined || pod.status?.phase === 'Failed';

function ofPod(old: Pod | undefined, pod: Pod | undefined): Found {
  const last = pod ?? old;
  const name = last?.metadata?.ownerReferences?.[0]?.name ?? nameOf(last);
  if (!old) return { kind: 'podCreated', name };
  // A StatefulSet replaces its Pod only when that is gone.
  if (!hasLeft(pod) || (pod && hasLeft(old))) return undefined;
  const isEvicted = !hasLeft(old) && holds(last, 'DisruptionTarget');
  return { kind: isEvicted ? 'evicted' : 'podDeleted', name };
}

function ofWorkload(old: Deployment | undefined, workload: Deployment | undefined): Found {
  if (!old?.spec || !workload?.spec) return undefined;
  const name = nameOf(workload);
  if (!equalJson(old.spec.template, workload.spec.template)) return { kind: 'rollout', name };
  const { replicas: count = 0 } = workload.spec;
  return count === (old.spec.replicas ?? 0) ? undefined : { kind: 'scaled', name, count };
}

const READERS = new Map<unknown, (old: never, object: never) => Found>([
  ['Node', ofNode],
  ['EndpointSlice', ofSlice],
  ['Pod', ofPod],
  ['Deployment', ofWorkload],
  ['StatefulSet', ofWorkload],
  ['DaemonSet', ofWorkload],
]);

/** Adds the changes after a revision to a list, oldest first. */
export function addChanges(
  all: ClusterChange[],
  { history }: ObjectHistory,
  since: number,
  at: number,
): void {
  let index = history.end;
  while (index > history.first && history.at(index - 1)!.revision > since) index--;
  for (; index < history.end && all.length < CHANGES_MAX.all; index++) {
    const { kv, prev } = history.at(index)!;
    const { kind } = (kv.value ?? prev?.value ?? {}) as { readonly kind?: unknown };
    if (kind === 'Pod' && all.length >= CHANGES_MAX.pods) continue;
    const found = READERS.get(kind)?.(prev?.value as never, kv.value as never);
    if (found) all.push({ at, ...found });
  }
}
