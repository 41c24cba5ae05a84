import { useCallback, useEffect, useMemo, useState } from 'react';
import type { Size } from '../../../base/kit/geometry.ts';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import { useCan } from '../../../base/stores/permissions.ts';
import type { GridPlace } from './layout/Drawing.ts';
import { useDiagram } from './diagramStore.ts';
import { heightOf, type Placed } from './layout/places.ts';
import { Reserved } from './layout/Reserved.ts';
import type { Drafting, DraftState } from './states.ts';

/** Frames, and the box that they were laid out in. */
export interface Scaled {
  readonly frames: readonly Placed[];
  readonly box: Size;
  /** How much larger than the box its panel is. */
  readonly scale: number;
}

/** What the live diagram keeps of its layout, so that an action moves only what it changes. */
export interface Kept {
  /** The layout began with a draft on an empty cluster. */
  readonly leavesRoom: boolean;
  readonly reserved: Reserved;
  /** The cells and the scale from before the last action. */
  readonly cells: ReadonlyMap<string, GridPlace> | undefined;
  readonly scale: number;
  /** The room that open rules have needed above the edges of frames, by Namespace. */
  readonly headroom: ReadonlyMap<string, number>;
  /** Holds the layout that is shown. */
  readonly shown: Map<'layout', Scaled>;
}

/** Returns the cells of a layout. A renamed object has that of its former name. */
export function cellsOf({ frames }: Pick<Scaled, 'frames'>, renamed: DraftState['renamed'] = {}) {
  const cells = new Map(frames.flatMap(({ sheet }) => [...sheet.cells]));
  for (const [key, former] of Object.entries(renamed))
    if (cells.has(former) && !cells.has(key)) cells.set(key, cells.get(former)!);
  return cells;
}

/** Returns whether a layout that should save height is higher than its box. */
function isTooHigh(layout: Scaled | undefined): boolean {
  if (!layout?.frames[0]?.sheet.setting.savesHeight) return false;
  return heightOf(layout.frames) > layout.box.height;
}

/** Returns what is kept through a draft, and through the action that began `at`. Fit forgets it, and so does a new size. `hasSurplus`: a card has more slots than replicas. */
export function useKept(
  { width, height }: Size,
  at: number,
  drafting: Drafting | undefined,
  hasSurplus: boolean,
) {
  const { draft, is } = drafting ?? {};
  const refits = useDiagram((s) => s.refits);
  // The diagram stays mounted, and has the same size, from one lesson's cluster to the next.
  const isOwn = useCan('ownCluster');
  const cluster = useCluster(({ epoch }) => !isOwn && epoch);
  const id = [width, height, refits, cluster].join();
  const fresh = () => ({
    id,
    reserved: new Reserved(),
    shown: new Map<'layout', Scaled>(),
    headroom: new Map<string, number>(),
  });
  const [memory, setMemory] = useState(fresh);
  if (memory.id !== id) setMemory(fresh());
  const [was, setWas] = useState(is);
  if (was !== is) {
    setWas(is);
    // A draft that ends without Apply leaves no gaps.
    if (!is && was !== 'applied') setMemory((old) => ({ ...old, reserved: new Reserved() }));
  }
  const [hadSurplus, setHadSurplus] = useState(hasSurplus);
  if (hadSurplus !== hasSurplus) {
    setHadSurplus(hasSurplus);
    // The room of a rollout's extra Pods would keep the text small after they are gone.
    if (!hasSurplus && isTooHigh(memory.shown.get('layout')))
      setMemory((old) => ({ ...old, reserved: new Reserved() }));
  }
  const kept = useMemo((): Kept => {
    const last = at > 0 || draft ? memory.shown.get('layout') : undefined;
    const cells = last && cellsOf(last, draft?.renamed);
    const leavesRoom =
      draft?.isFirst === true || last?.frames[0]?.sheet.setting.leavesRoom === true;
    return { ...memory, cells, leavesRoom, scale: last?.scale ?? Infinity };
  }, [memory, at, draft]);
  const makeWay = useCallback((namespace: string, px: number) => {
    setMemory((old) => {
      const suffices = px <= (old.headroom.get(namespace) ?? 0);
      return suffices ? old : { ...old, headroom: new Map(old.headroom).set(namespace, px) };
    });
  }, []);
  return { kept, makeWay };
}

/** Records the layout that the next action keeps. */
export function useKeeping({ shown }: Kept, layout: Scaled): void {
  useEffect(() => {
    shown.set('layout', layout);
  }, [shown, layout]);
}
