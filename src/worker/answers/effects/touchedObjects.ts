import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import type { DeletionCause, Effects, Touched } from '../../../protocol/effects.ts';
import { writtenFields } from '../../read/writtenFields.ts';
import { isHelmRecord } from './helmReleases.ts';
import { withMovedVariables } from './movedVariables.ts';
import type { ObjectChange } from './ObjectChange.ts';
import type { Snapshot } from './Snapshot.ts';

/** The most entries of a list in `Effects`. */
export const LISTED_MAX = 200;

function touched({ key, workload, uid, isDirect }: ObjectChange): Touched {
  return { key, workload, uid, isDirect };
}

function causeOf(
  { present }: Snapshot,
  { latest, isDirect, key, workload }: ObjectChange,
  { written, created }: Pick<Effects, 'written' | 'created'>,
): DeletionCause {
  const conditions = key.startsWith('Pod/') ? (latest as Pod).status?.conditions : [];
  const disruption = conditions?.find((c) => c.type === 'DisruptionTarget' && c.status === 'True');
  if (disruption) return disruption.reason === 'PreemptionByScheduler' ? 'preempted' : 'evicted';
  if (isDirect) return 'deleted';
  const owner = workload === key ? undefined : present.get(workload);
  if (!owner || owner.metadata?.deletionTimestamp) return 'owner';
  const fields = written.find((one) => one.key === workload)?.fields ?? [];
  if (fields.some(({ path }) => path.startsWith('spec.template.'))) return 'replaced';
  if (fields.some(({ path }) => path === 'spec.replicas')) return 'scaled';
  return created.some((one) => one.workload === workload) ? 'replaced' : 'deleted';
}

/** Stops at a full list, because one command may write thousands of nodes. */
function writtenObjects(objects: Snapshot, changes: readonly ObjectChange[]): Effects['written'] {
  const written: Effects['written'][number][] = [];
  for (const change of changes) {
    const { before, latest, isGone, isDirect } = change;
    if (written.length === LISTED_MAX) break;
    if (!before || isGone) continue;
    const fields = withMovedVariables(objects, latest, writtenFields(before, latest)).filter(
      ({ path }) => isDirect || path.startsWith('spec.'),
    );
    if (fields.length > 0) written.push({ ...touched(change), fields });
  }
  return written;
}

/** Sorts changes into what was created, deleted and written, with the user's own requests first. */
export function touchedObjects(
  objects: Snapshot,
  changes: readonly ObjectChange[],
): Pick<Effects, 'created' | 'deleted' | 'written'> {
  const all = changes
    .filter(({ key }) => !isHelmRecord(key))
    .toSorted((a, b) => Number(b.isDirect) - Number(a.isDirect));
  const written = writtenObjects(objects, all);
  const created = all.filter(({ before, isGone }) => !before && !isGone).slice(0, LISTED_MAX);
  const deleted = all.filter(({ before, isGone }) => before && isGone).slice(0, LISTED_MAX);
  return {
    created: created.map(touched),
    deleted: deleted.map((change) => {
      const node = change.latest.spec?.nodeName;
      const isTerminating = objects.present.get(change.key)?.metadata?.uid === change.uid;
      return {
        ...touched(change),
        ...(isTerminating && { isTerminating }),
        why: causeOf(objects, change, { written, created }),
        node: node ? `Node/${node}` : '',
      };
    }),
    written,
  };
}
