import { useEffect, useState } from 'react';
import type { PodSlot } from '../../../base/graph/arrangePods.ts';
import { pageClock } from '../../../base/kit/pageClock.ts';
import type { PodFacts } from '../facts/readMap.ts';

const NONE: readonly PodSlot[] = [];
/** As long as `leave` in pods.css. */
const LEAVES_MS = 400;

/** Returns the slots of Pods that have just been deleted: their outlines stay for a moment. */
export function useGone(
  slots: readonly PodSlot[],
  pods: readonly PodFacts[],
  epoch: number,
): readonly PodSlot[] {
  const [seen, see] = useState({ slots, epoch, gone: NONE });
  if (seen.slots !== slots) {
    const isGone = ({ uid }: PodSlot): boolean => !pods.some(({ row }) => row.uid === uid);
    const left = seen.epoch === epoch ? seen.slots.filter(isGone) : NONE;
    see({ slots, epoch, gone: left.length > 0 ? left : seen.gone });
  }
  const { gone } = seen;
  useEffect(() => {
    if (gone.length === 0) return;
    return pageClock.after(LEAVES_MS, () => see((s) => ({ ...s, gone: NONE })));
  }, [gone]);
  return gone;
}
