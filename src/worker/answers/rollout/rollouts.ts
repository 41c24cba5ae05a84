import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import { isPodAvailable } from '../../../engine/controllers/common/pods.ts';
import { equalTemplates } from '../../../engine/controllers/deployment/replicaSets.ts';
import { HISTORY } from '../../../engine/controllers/deployment/revision.ts';
import type { Rollout } from '../../../protocol/rollout.ts';
import type { ObjectSource, PastChange, Stored } from '../../read/ObjectSource.ts';
import { objectKey, StoredObjects } from '../../read/StoredObjects.ts';
import { countColumns, isCounted } from './countColumns.ts';
import { Revisions } from './Revisions.ts';
import type { Rolled } from './Rolled.ts';
import { limitsOf, partitionOf, percentagesOf, ROLLED } from './Rolled.ts';
import { rolloutService } from './rolloutService.ts';
import { rolloutSets } from './rolloutSets.ts';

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

function revisionsBefore({ all }: Revisions, changes: readonly PastChange[]): readonly Stored[] {
  const uids = new Set(all.map((r) => r.metadata?.uid));
  return before(
    all,
    changes.filter((c) => uids.has(subjectOf(c).metadata?.uid)),
  );
}

/** Returns whether the newest revision existed before the rollout. `earlier` is unknown once its start has left the history. */
function isRestored({ newest }: Revisions, earlier: readonly Stored[] | undefined): boolean {
  const { uid, annotations = {} } = newest?.metadata ?? {};
  return earlier?.some((r) => r.metadata?.uid === uid) ?? HISTORY in annotations;
}

/** Returns a workload's limits, and the Pods that count toward them at a time. */
function strategyFacts(workload: Rolled, pods: readonly Stored[], at: number) {
  const limits = limitsOf(workload);
  const minReadySeconds = workload.spec?.minReadySeconds ?? 0;
  const counted = pods.filter(isCounted) as Pod[];
  const available = counted.filter((pod) => isPodAvailable(pod, minReadySeconds, at)).length;
  return {
    ...limits,
    percentages: percentagesOf(workload),
    minReadySeconds,
    kept: Math.min(partitionOf(workload), limits.wanted),
    now: { pods: counted.length, available },
  };
}

interface Known {
  readonly history: readonly PastChange[];
  /** The workload's last change of its template. */
  readonly start?: PastChange | undefined;
  /** Also describes a workload that has no old Pods. */
  readonly evenAtRest?: boolean;
}

function rolloutOf(
  objects: StoredObjects,
  key: string,
  { history, start, evenAtRest }: Known,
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
  if (oldPods.length === 0 && !evenAtRest) return undefined;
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
  if (isComplete && columns.length === 1 && !evenAtRest) return undefined;
  const end = columns.at(-1)!.revision;
  const later = podChanges.filter((c) => c.revision > end);
  const versions = revisions.versions(oldPods);
  const { old, ...next } = versions;
  const earlier = revisionsBefore(revisions, since);
  return {
    key,
    began,
    ...strategyFacts(isComplete ? workload : present, podsNow, objects.source.now),
    isRollback: isRestored(revisions, began > 0 ? earlier : undefined),
    service: rolloutService(objects, present, podsNow),
    from: [...old].sort(([a], [b]) => a - b).map(([, version]) => version),
    ...next,
    paused: present.spec?.paused === true,
    endedAt: isComplete ? lastReady(before(podsNow, later)) : 0,
    columns,
    sets: rolloutSets(revisions, versions, { pods, revisions: earlier }, podsNow),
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
    .flatMap((key) => rolloutOf(objects, key, { history: changes, start: starts.get(key) }) ?? [])
    .sort((a, b) => a.began - b.began);
}

/**
 * Returns a workload's last rollout or, if none is known, the workload at rest. Without a key it
 * returns the newest rollout, or else that of the first workload in the default namespace.
 */
export function oneRollout(source: ObjectSource, key: string | undefined): Rollout | undefined {
  const objects = new StoredObjects(source);
  const keys = key ? [key] : objects.byAge(ROLLED, 'default').map(objectKey);
  const known = rollouts(source, keys).findLast((rollout) => !key || rollout.key === key);
  return (
    known ?? (keys[0] ? rolloutOf(objects, keys[0], { history: [], evenAtRest: true }) : undefined)
  );
}
