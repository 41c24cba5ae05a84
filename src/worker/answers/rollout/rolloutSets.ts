import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import { isPodReady } from '../../../engine/controllers/common/podCondition.ts';
import { isPodTerminal } from '../../../engine/controllers/common/pods.ts';
import type { RolloutPod, RolloutSet } from '../../../protocol/rollout.ts';
import type { Stored } from '../../read/ObjectSource.ts';
import { objectKey } from '../../read/StoredObjects.ts';
import { podState } from '../../rows/podRow.ts';
import { isCounted } from './countColumns.ts';
import type { Revisions } from './Revisions.ts';
import { isMadeFrom } from './Revisions.ts';
import type { Rolled } from './Rolled.ts';

/** A workload's Pods and revisions at one moment. */
interface Owned {
  readonly pods: readonly Stored[];
  readonly revisions: readonly Stored[];
}

function rolloutPod(pod: Pod): RolloutPod {
  const { class: state } = podState(pod);
  // Recreate goes on once the old Pods have stopped, so those show how they ended, as in kubectl.
  const { status } = podState(isPodTerminal(pod) ? { ...pod, metadata: {} } : pod);
  // The containers of a Pod on a lost node still report that they are ready.
  const isCutOff = state === 'good' && !isPodReady(pod);
  return { name: pod.metadata?.name ?? '', status, class: isCutOff ? 'waiting' : state };
}

/** A ControllerRevision has no replicas of its own, so its Pods are counted. */
function sizeOf(set: Stored, { pods, revisions }: Owned): number {
  if (set.kind !== 'ReplicaSet')
    return pods.filter((pod) => isMadeFrom(pod, set) && isCounted(pod)).length;
  const then = revisions.find((r) => r.metadata?.uid === set.metadata?.uid);
  return (then as Rolled | undefined)?.spec?.replicas ?? 0;
}

/** Returns the newest revision and those that have Pods or had some at the start, the oldest first. */
export function rolloutSets(
  revisions: Revisions,
  versions: ReturnType<Revisions['versions']>,
  start: Owned,
  pods: readonly Stored[],
): readonly RolloutSet[] {
  return revisions.all
    .toSorted((a, b) => revisions.numberOf(a) - revisions.numberOf(b))
    .flatMap((set) => {
      const isNew = set === revisions.newest;
      const own = pods.filter((pod) => isMadeFrom(pod, set)) as Pod[];
      const [from, to] = [sizeOf(set, start), sizeOf(set, { pods, revisions: revisions.all })];
      if (!isNew && own.length + from + to === 0) return [];
      const number = revisions.numberOf(set);
      const version = isNew ? versions.to : (versions.old.get(number) ?? `rev ${number}`);
      const sample = own[0] ?? (start.pods.find((pod) => isMadeFrom(pod, set)) as Pod | undefined);
      const { image: changed } = versions;
      const image =
        changed && (isNew ? changed.name : sample?.spec?.containers?.[changed.container]?.image);
      return { key: objectKey(set), version, image, isNew, from, to, pods: own.map(rolloutPod) };
    });
}
