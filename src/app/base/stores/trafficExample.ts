import { create } from 'zustand';
import type { ObjectRow } from '../../../protocol/rows.ts';
import type { ClusterView } from './ClusterView.ts';
import { allNodesRun, readCluster, useCluster } from './clusterStore.ts';
import { isSystem } from './isSystem.ts';
import { can } from './permissions.ts';

/** Whether the note shows that choosing a proxy mode has added the example. */
export const useExampleNote = create(() => false);

/** Closes that note. */
export function closeExampleNote(): void {
  useExampleNote.setState(false, true);
}

const commandsOf = ({ past }: ClusterView): number | undefined =>
  past?.branches.find(({ id }) => id === past.branch)?.commands;

/** Shows that note until the next command, after which Undo would drop something else. */
export function showExampleNote(): void {
  useExampleNote.setState(true, true);
  const stop = useCluster.subscribe((now, was) => {
    if (now.epoch === was.epoch && commandsOf(now) === commandsOf(was)) return;
    stop();
    closeExampleNote();
  });
}

/** Returns whether a choice of mode may add the example unasked. A broken cluster is left as it is. */
export function mayAddExample(): boolean {
  return can('addExample') && allNodesRun(readCluster());
}

/** Returns whether a row is that of a Service of the user's. */
export function isOwnService({ kind, namespace, name }: ObjectRow): boolean {
  return kind === 'Service' && !isSystem(namespace) && name !== 'kubernetes';
}

/** Returns whether the map's rows have no Service of the user's. A large cluster's rows are not complete. */
export function lacksService(): boolean {
  const { large, objects } = readCluster();
  return !large && !Object.values(objects).some(isOwnService);
}
