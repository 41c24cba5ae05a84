import { useMemo } from 'react';
import type { Walk } from '../../base/graph/walk.ts';
import { walkOf } from '../../base/graph/walk.ts';
import { useWhy } from '../../base/stores/whyStore.ts';

/** Returns the scheduler's table being played on the map, and its current row. */
export function useWalk(): { readonly walk: Walk | undefined; readonly row: number } {
  const { answer, time, view, row } = useWhy();
  const walk = useMemo(
    () => (view === 'map' && answer ? walkOf(answer, time) : undefined),
    [answer, time, view],
  );
  return { walk, row };
}
