import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import type { DeletionCause, Effects, Touched } from '../../../protocol/effects.ts';
import { isHelmRecord } from './helmReleases.ts';
import type { ObjectChange } from './ObjectChange.ts';
import type { Snapshot } from './Snapshot.ts';
import { writtenFields } from '../../read/writtenFields.ts';

/** The most entries of a list in `Effects`. */
export const LISTED_MAX = 200;

function touched({ key, workload, uid, isDirect }: ObjectChange): Touched {
  return { key, workload, uid, isDirect };
}

function causeOf(
  { present }: Snapshot,
  { latest, isDirect, key, workload }: ObjectChange,
  written: Effects['written'],
): DeletionCause {
  const conditions = key.startsWith('Pod/') ? (latest as Pod).status?.conditions : [];
  const disruption = conditions?.find((c) => c.type === 'DisruptionTarget' && c.status === 'True');
  if (disruption) return disruption.reason === 'PreemptionByScheduler' ? 'preempted' : 'evicted';
  if (isDirect) return 'deleted';
  const owner = workload === key ? undefined : present.get(workload);
  if (!owner || owner.metadata?.deletionTimestamp) return 'owner';
  const fields = written.find((one) => one.key === workload)?.fields ?? [];
  return fields.some(({ path }) => path.startsWith('spec.template.')) ? 'replaced' : 'scaled';
}

/** Sorts changes into what was created, deleted and written, with the user's own requests first. */
export function touchedObjects(
  objects: Snapshot,
  changes: readonly ObjectChange[],
): Pick<Effects, 'created' | 'deleted' | 'written'> {
  const all = changes
    .filter(({ key }) => !isHelmRecord(key))
    .toSorted((a, b) => Number(b.isDirect) - Number(a.isDirect));
  const written = all
    .flatMap((change) => {
      const { before, latest, isGone, isDirect } = change;
      if (!before || isGone) return [];
      const fields = writtenFields(before, latest).filter(
        ({ path }) => isDirect || path.startsWith('spec.'),
      );
      return fields.length > 0 ? { ...touched(change), fields } : [];
    })
    .slice(0, LISTED_MAX);
  const created = all.filter(({ before, isGone }) => !before && !isGone).slice(0, LISTED_MAX);
  const deleted = all.filter(({ before, isGone }) => before && isGone).slice(0, LISTED_MAX);
  return {
    created: created.map(touched),
    deleted: deleted.map((change) => {
      const node = change.latest.spec?.nodeName;
      return {
        ...touched(change),
        why: causeOf(objects, change, written),
        node: node ? `Node/${node}` : '',
      };
    }),
    written,
  };
}
