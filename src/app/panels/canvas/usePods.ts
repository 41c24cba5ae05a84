import { useMemo, useSyncExternalStore } from 'react';
import type { PodRow } from '../../../protocol/rows.ts';
import { tilesOf } from '../../base/graph/tiles.ts';
import { readCluster } from '../../base/stores/clusterStore.ts';
import { keepEqual } from '../../base/stores/patchRecord.ts';
import type { PodTable } from '../../base/stores/PodTable.ts';
import { rowListeners } from '../../base/stores/rowListeners.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { isAlwaysShown } from './shownPods.ts';

const NONE: readonly string[] = [];

/** Returns a node's Pods in order of arrival; unscheduled Pods are under ''. */
export function podsOn(node: string): readonly PodRow[] {
  const { podsOn: uids, pods } = readCluster();
  return (uids[node] ?? NONE).map((uid) => pods.get(uid)!);
}

/** Returns the names of a node's Pods that no controller would replace. */
export function barePodsOn(node: string): readonly string[] {
  return podsOn(node).flatMap((pod) => (pod.owner === '' && !pod.hasEnded ? pod.name : []));
}

/** Returns the Pods that a small rack draws or counts: without Details, no healthy system Pods. */
export function shownOn(node: string): readonly PodRow[] {
  return useView.getState().details ? podsOn(node) : podsOn(node).filter(isAlwaysShown);
}

let looked: { readonly pods: PodTable; readonly details: boolean } | undefined;
const tiles = new Map<string, readonly PodRow[]>();

/** Returns a small rack's Pods, cached because both its card and its marks read them. */
export function tilesOn(node: string): readonly PodRow[] {
  const { pods } = readCluster();
  const { details } = useView.getState();
  if (looked?.pods !== pods || looked.details !== details) {
    tiles.clear();
    looked = { pods, details };
  }
  const known = tiles.get(node) ?? tilesOf(shownOn(node));
  tiles.set(node, known);
  return known;
}

type Read<T> = (node: string) => readonly T[];

function watched<T>(node: string, read: () => readonly T[]) {
  let value = read();
  const look = (): void => {
    value = keepEqual(value, read());
  };
  const listen = (f: () => void): (() => void) => {
    look();
    return rowListeners.listen(`on/${node}`, () => {
      const before = value;
      look();
      return value !== before && f();
    });
  };
  return { listen, value: () => value };
}

/**
 * Returns `read`'s result for a node's Pods. Recomputes it only when one of them changes, and keeps
 * the old list if it is equal. `read` must be a stable function.
 */
export function useOfPods<T>(node: string, read: Read<T>): readonly T[] {
  const { listen, value } = useMemo(() => watched(node, () => read(node)), [node, read]);
  return useSyncExternalStore(listen, value);
}

/** Pods of a node; a new list only when one of them changed. */
export function usePods(node: string): readonly PodRow[] {
  return useOfPods(node, podsOn);
}
