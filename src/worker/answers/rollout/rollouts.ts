import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import { equalTemplates, HASH_LABEL } from '../../../engine/controllers/deployment/replicaSets.ts';
import type { Rollout, RolloutSet } from '../../../protocol/rollout.ts';
import type { ObjectSource, PastChange, Stored } from '../../read/ObjectSource.ts';
import { objectKey, StoredObjects } from '../../read/StoredObjects.ts';
import { countColumns } from './countColumns.ts';
import { Revisions } from './Revisions.ts';
import type { Rolled } from './Rolled.ts';
import { limitsOf, ROLLED } from './Rolled.ts';

/** Of a longer history only the end is read. */
const CHANGES_MAX = 30_000;

const subjectOf = ({ old, object }: PastChange): Stored => (old ?? object)!;

function changesTemplate({ resource, old, object }: PastChange): boolean {
  if (!old || !object || !ROLLED.includes(resource)) return false;
  const [was, is] = [old as Rolled, object as Rolled];
  if (was.metadata?.generation === is.metadata?.generation) return false;
  return !equalTemplates(was.spec?.template ?? {}, is.spec?.template ?? {});
}

/** Returns the objects as they were before some changes. */
function before(now: readonly Stored[], changes: readonly PastChange[]): readonly Stored[] {
  const values = new Map<string, Stored | undefined>(now.map((o) => [objectKey(o), o]));
  for (const c of changes.toReversed()) values.set(objectKey(subjectOf(c)), c.old);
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
  changes: readonly PastChange[],
  versions: ReturnType<Revisions['versions']>,
): readonly RolloutSet[] {
  const size = (o: unknown): number => (o as Rolled | undefined)?.spec?.replicas ?? 0;
  const sets = revisions.all.filter((o) => o.kind === 'ReplicaSet');
  return sets
    .sort((a, b) => revisions.numberOf(a) - revisions.numberOf(b))
    .flatMap((set) => {
      const { uid, labels } = set.metadata ?? {};
      const first = changes.find((c) => subjectOf(c).metadata?.uid === uid);
      const [from, to] = [size(first ? first.old : set), size(set)];
      const isNew = set === revisions.newest;
      const version = isNew ? versions.to : versions.old.get(revisions.numberOf(set));
      const hash = labels?.[HASH_LABEL] ?? '';
      return version ? { key: objectKey(set), hash, version, isNew, from, to } : [];
    });
}

function rolloutOf(
  objects: StoredObjects,
  key: string,
  history: readonly PastChange[],
  start: PastChange | undefined,
): Rollout | undefined {
  const entry = objects.entry(key);
  if (!entry || !ROLLED.includes(entry.resource)) return undefined;
  const present = entry.object as Rolled;
  const isSame = start?.object?.metadata?.uid === present.metadata?.uid;
  const began = isSame ? start!.revision : 0;
  const since = history.filter((c) => c.revision > began);
  const revisions = Revisions.of(objects, present);
  const { namespace } = present.metadata ?? {};
  const isOwn = (pod: Stored): boolean =>
    pod.metadata?.namespace === namespace && revisions.owns(pod);
  const podChanges = since.filter((c) => c.resource === 'pods' && isOwn(subjectOf(c)));
  const podsNow = objects.list('pods', namespace).filter(isOwn);
  const pods = before(podsNow, podChanges);
  const isNew = (pod: Stored): boolean => revisions.isNew(pod);
  const oldPods = pods.filter((pod) => !isNew(pod));
  if (oldPods.length === 0) return undefined;
  const ownChanges = since.filter(
    (c) => c.resource === entry.resource && objectKey(subjectOf(c)) === key,
  );
  const { columns, isComplete, workload } = countColumns({
    revision: began || (since[0]?.revision ?? 0),
    workload: (before([present], ownChanges)[0] ?? present) as Rolled,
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
 * Returns the rollouts that began in the known history, and those of the workloads `keys`, the oldest
 * first. The history has every change, so the columns do not depend on when the page asks.
 */
export function rollouts(source: ObjectSource, keys: readonly string[]): readonly Rollout[] {
  const changes: PastChange[] = [];
  source.history((change) => changes.push(change) < CHANGES_MAX);
  changes.reverse();
  const starts = new Map(changes.filter(changesTemplate).map((c) => [objectKey(c.object!), c]));
  if (starts.size + keys.length === 0) return [];
  const objects = new StoredObjects(source);
  return [...new Set([...keys, ...starts.keys()])]
    .flatMap((key) => rolloutOf(objects, key, changes, starts.get(key)) ?? [])
    .sort((a, b) => a.began - b.began);
}
