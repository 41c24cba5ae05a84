import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import { rolloutOf } from '../../../engine/api/helpers/rollout.ts';
import { isPodReady } from '../../../engine/controllers/common/podCondition.ts';
import { isPodTerminal } from '../../../engine/controllers/common/pods.ts';
import type { RolloutColumn } from '../../../protocol/rollout.ts';
import type { PastChange, Stored } from '../../read/ObjectSource.ts';
import type { Rolled } from './Rolled.ts';
import { partitionOf } from './Rolled.ts';

type Count = 'old' | 'unready' | 'updated' | 'starting';

/** The start of a rollout and what has changed since. */
export interface Course {
  readonly revision: number;
  readonly workload: Rolled;
  readonly pods: readonly Stored[];
  /** The changes of the workload and of its Pods, in order. */
  readonly changes: readonly PastChange[];
  readonly isNew: (pod: Stored) => boolean;
}

/** Returns whether a Pod counts toward the limits: it is neither terminating nor finished. */
export function isCounted(pod: Stored): boolean {
  return !pod.metadata?.deletionTimestamp && !isPodTerminal(pod as Pod);
}

function countOf(o: Stored | undefined, { isNew }: Course): Count | undefined {
  if (!o || !isCounted(o)) return undefined;
  if (isNew(o)) return isPodReady(o as Pod) ? 'updated' : 'starting';
  return isPodReady(o as Pod) ? 'old' : 'unready';
}

function isComplete(c: RolloutColumn, workload: Rolled): boolean {
  const kept = c.old + c.unready;
  return kept <= partitionOf(workload) && c.updated + kept >= rolloutOf(workload).wanted;
}

/** Returns the counts after each change until the rollout is complete, and the change that completed it. */
export function countColumns(course: Course): {
  readonly columns: readonly RolloutColumn[];
  readonly isComplete: boolean;
  readonly workload: Rolled;
} {
  const counts = { old: 0, unready: 0, updated: 0, starting: 0 };
  for (const count of course.pods.map((pod) => countOf(pod, course))) if (count) counts[count]++;
  const columns: RolloutColumn[] = [{ revision: course.revision, ...counts }];
  let { workload } = course;
  for (const { old, object: now, revision } of course.changes) {
    if (isComplete(columns.at(-1)!, workload)) break;
    const object = (now ?? old)!;
    if (object.kind !== 'Pod') {
      workload = object as Rolled;
      continue;
    }
    const [was, is] = [old, now].map((o) => countOf(o, course));
    if (was === is) continue;
    if (was) counts[was]--;
    if (is) counts[is]++;
    const readiness = is === 'old' || is === 'updated' ? 'ready' : 'unready';
    const what = !is ? 'removed' : was ? readiness : 'created';
    const change = { what, pod: object.metadata?.name ?? '', isNew: course.isNew(object) } as const;
    columns.push({ revision, ...counts, change });
  }
  return { columns, isComplete: isComplete(columns.at(-1)!, workload), workload };
}
