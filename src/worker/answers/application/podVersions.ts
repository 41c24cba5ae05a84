import type { AppPod } from '../../../protocol/application.ts';
import type { ClusterIndex } from '../../read/ClusterIndex.ts';
import { Revisions } from '../rollout/Revisions.ts';
import type { Rolled } from '../rollout/Rolled.ts';
import type { Workload } from '../../read/Workload.ts';

/** Returns the version of each Pod of a workload: a tag that differs between revisions, or `rev 2`. */
export function podVersions(
  index: ClusterIndex,
  { object, pods }: Workload,
): readonly Pick<AppPod, 'version' | 'updated'>[] {
  const owned = index
    .ownedBy(object)
    .filter((o) => o.kind === 'ReplicaSet' || o.kind === 'ControllerRevision');
  const revisions = new Revisions(object as Rolled, owned);
  if (new Set(pods.map((pod) => revisions.numberFor(pod))).size <= 1)
    return pods.map((pod) => ({ version: '', updated: !revisions.newest || revisions.isNew(pod) }));
  const { old, to } = revisions.versions(pods.filter((pod) => !revisions.isNew(pod)));
  return pods.map((pod) => {
    const updated = revisions.isNew(pod);
    return { version: updated ? to : old.get(revisions.numberFor(pod))!, updated };
  });
}
