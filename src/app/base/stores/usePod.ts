import { useCallback, useSyncExternalStore } from 'react';
import type { PodRow } from '../../../protocol/rows.ts';
import { readCluster } from './clusterStore.ts';
import { rowListeners } from './rowListeners.ts';

/** Returns a Pod's row, subscribing only to that Pod's changes. */
export function usePod(uid: string): PodRow | undefined {
  const listen = useCallback((f: () => void) => rowListeners.listen(uid, f), [uid]);
  return useSyncExternalStore(listen, () => readCluster().pods.get(uid));
}
