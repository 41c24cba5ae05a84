import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import { prefixOf } from '../../../engine/apiserver/storage.ts';
import type { Cluster } from '../../../engine/Cluster.ts';
import { equalTemplates, HASH_LABEL } from '../../../engine/controllers/deployment/replicaSets.ts';
import type { KeyValue } from '../../../engine/etcd/EtcdApi.ts';
import type { Change } from '../../../engine/etcd/mvcc/Store.ts';
import type { Rollout, RolloutSet } from '../../../protocol/rollout.ts';
import { newestMember } from '../../simulated/newestMember.ts';
import type { Stored } from '../../read/StoredObjects.ts';
import { objectKey, StoredObjects } from '../../read/StoredObjects.ts';
import { countColumns } from './countColumns.ts';
import { Revisions } from './Revisions.ts';
import type { Rolled } from './Rolled.ts';
import { limitsOf, ROLLED } from './Rolled.ts';

/** Of a longer history only the end is read. */
const CHANGES_MAX = 30_000;

const PREFIXES = ROLLED.map((resource) => prefixOf(resource, ''));

function changesTemplate({ kv, prev }: Change): boolean {
  if (!prev || !kv.value || !PREFIXES.some((p) => kv.key.startsWith(p))) return false;
  const [was, is] = [prev.value as Rolled, kv.value as Rolled];
  if (was.metadata?.generation === is.metadata?.generation) return false;
  return !equalTemplates(was.spec?.template ?? {}, is.spec?.template ?? {});
}

/** Returns the objects as they were before some changes. */
function before(now: readonly KeyValue[], changes: readonly Change[]): readonly Stored[] {
  const values = new Map(now.map((kv) => [kv.key, kv.value as Stored | undefined]));
  for (const c of changes.toReversed()) values.set(c.kv.key, c.prev?.value as Stored | undefined);
  return [...values.values()].filter((o) => o !== undefined);
}

/** Returns when the last of some Pods turned ready, µs. */
function lastReady(pods: readonly Stored[]): number {
  const times = pods.map((pod) => {
    const ready = (pod as Pod).status?.conditions?.find((c) => c.type === 'Ready');
    return Date.parse(ready?.lastTransitionTime ?? '') * 1000 || 0;
  });
  return Math.max(1, ...times);
}

function setsOf(
  revisions: Revisions,
  changes: readonly Change[],
  versions: ReturnType<Revisions['versions']>,
): readonly RolloutSet[] {
  const size = (o: unknown): number => (o as Rolled | undefined)?.spec?.replicas ?? 0;
  const sets = revisions.all.filter((o) => o.kind === 'ReplicaSet');
  return sets
    .sort((a, b) => revisions.numberOf(a) - revisions.numberOf(b))
    .flatMap((set) => {
      const { namespace = '', name, labels } = set.metadata ?? {};
      const first = changes.find((c) => c.kv.key === prefixOf('replicasets', namespace) + name);
      const [from, to] = [size(first ? first.prev?.value : set), size(set)];
      const isNew = set === revisions.newest;
      const version = isNew ? versions.to : versions.old.get(revisions.numberOf(set));
      const hash = labels?.[HASH_LABEL] ?? '';
      return version ? { key: objectKey(set), hash, version, isNew, from, to } : [];
    });
}

function rolloutOf(
  objects: StoredObjects,
  key: string,
  history: readonly Change[],
  start: Change | undefined,
): Rollout | undefined {
  const entry = objects.entry(key);
  if (!entry || !PREFIXES.some((p) => entry.key.startsWith(p))) return undefined;
  const present = entry.value as Rolled;
  const isSame = (start?.kv.value as Rolled | undefined)?.metadata?.uid === present.metadata?.uid;
  const began = isSame ? start!.revision : 0;
  const since = history.filter((c) => c.revision > began);
  const revisions = Revisions.of(objects, present);
  const prefix = prefixOf('pods', present.metadata?.namespace ?? '');
  const isOwn = ({ key: path, value }: KeyValue): boolean =>
    path.startsWith(prefix) && revisions.owns(value as Stored);
  const podChanges = since.filter((c) => isOwn(c.prev ?? c.kv));
  const podsNow = objects.below(prefix).filter(isOwn);
  const pods = before(podsNow, podChanges);
  const isNew = (pod: Stored): boolean => revisions.isNew(pod);
  const oldPods = pods.filter((pod) => !isNew(pod));
  if (oldPods.length === 0) return undefined;
  const ownChanges = since.filter((c) => c.kv.key === entry.key);
  const { columns, isComplete, workload } = countColumns({
    revision: began || (since[0]?.revision ?? 0),
    workload: (before([entry], ownChanges)[0] ?? present) as Rolled,
    pods,
    changes: [...ownChanges, ...podChanges].sort((a, b) => a.revision - b.revision),
    isNew,
  });
  if (isComplete && columns.length === 1) return undefined;
  const end = columns.at(-1)!.revision;
  const later = podChanges.filter((c) => c.revision > end);
  const versions = revisions.versions(oldPods);
  const { old, ...next } = versions;
  return {
    key,
    began,
    ...limitsOf(isComplete ? workload : present),
    from: [...old].sort(([a], [b]) => a - b).map(([, version]) => version),
    ...next,
    paused: present.spec?.paused === true,
    endedAt: isComplete ? lastReady(before(podsNow, later)) : 0,
    columns,
    sets: setsOf(revisions, since, versions),
  };
}

/**
 * Returns the rollouts that began in etcd's history, and those of the workloads `keys`, the oldest
 * first. The history has every change, so the columns do not depend on when the page asks.
 */
export function rollouts(cluster: Cluster, keys: readonly string[]): readonly Rollout[] {
  const member = newestMember(cluster);
  const { history } = member.state;
  const changes = history.slice(Math.max(history.first, history.end - CHANGES_MAX), history.end);
  const starts = new Map(
    changes.filter(changesTemplate).map((c) => [objectKey(c.kv.value as Stored), c]),
  );
  if (starts.size + keys.length === 0) return [];
  const objects = new StoredObjects(member);
  return [...new Set([...keys, ...starts.keys()])]
    .flatMap((key) => rolloutOf(objects, key, changes, starts.get(key)) ?? [])
    .sort((a, b) => a.began - b.began);
}
