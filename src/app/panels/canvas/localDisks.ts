import type { ObjectRow, PodRow } from '../../../protocol/rows.ts';
import type { ClusterView } from '../../base/stores/ClusterView.ts';
import { keepEqual } from '../../base/stores/patchRecord.ts';

let lastObjects: ClusterView['objects'] | undefined;
let volumes: readonly ObjectRow[] = [];

/** Returns the volumes that are local disks; a new list only when one of them has changed. */
export function localVolumes({ objects }: ClusterView): readonly ObjectRow[] {
  if (objects !== lastObjects)
    volumes = keepEqual(
      volumes,
      Object.values(objects).filter((row) => row.disk),
    );
  lastObjects = objects;
  return volumes;
}

export function volumesOn(node: string, all: readonly ObjectRow[]): readonly ObjectRow[] {
  return all.filter(({ disk }) => disk?.node === node);
}

/** Returns the Pod that uses a volume through its claim. */
export function userOf({ disk }: ObjectRow, pods: readonly PodRow[]): PodRow | undefined {
  const claim = disk?.claim;
  return pods.find(
    (pod) =>
      !pod.hasEnded && pod.namespace === claim?.namespace && pod.claims?.includes(claim.name),
  );
}
