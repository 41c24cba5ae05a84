import { useEffect, useState } from 'react';
import type { PodRow } from '../../protocol/rows.ts';
import { readCluster } from '../stores/clusterStore.ts';

const NONE: readonly PodRow[] = [];
/** Half of it fades the row, half closes the list: as long as `leave` in canvas.css. */
const LEAVES_MS = 400;

/**
 * Returns Pods that were on a list and have just been deleted: they are still drawn for a moment.
 */
export function useGone(pods: readonly PodRow[]): readonly PodRow[] {
  const { epoch } = readCluster();
  const [seen, see] = useState({ pods, epoch, gone: NONE });
  if (seen.pods !== pods) {
    const now = readCluster().pods;
    const left = seen.epoch === epoch ? seen.pods.filter((p) => !now.get(p.uid)) : NONE;
    see({ pods, epoch, gone: left.length > 0 ? left : seen.gone });
  }
  const { gone } = seen;
  useEffect(() => {
    if (gone.length === 0) return;
    const timer = window.setTimeout(() => see((s) => ({ ...s, gone: NONE })), LEAVES_MS);
    return () => window.clearTimeout(timer);
  }, [gone]);
  return gone;
}
