import { useCallback, useState } from 'react';
import type { Layout, Level } from '../../base/graph/layout.ts';
import { CARD_MAX, nextLevel } from '../../base/graph/level.ts';
import { readCluster, useCluster } from '../../base/stores/clusterStore.ts';
import type { ClusterView } from '../../base/stores/clusterStore.ts';

const WORKLOADS = new Set(['Deployment', 'StatefulSet', 'DaemonSet']);

interface Window {
  readonly x: number;
  readonly y: number;
  readonly zoom: number;
  readonly width: number;
  readonly height: number;
}

/** Counts machines and Pods that a window of the diagram shows. */
function thingsIn(l: Layout, w: Window): number {
  const { podsOn } = readCluster();
  const left = -w.x / w.zoom;
  const top = -w.y / w.zoom;
  const right = left + w.width / w.zoom;
  const bottom = top + w.height / w.zoom;
  let n = 0;
  for (const p of l.places.values()) {
    if (p.x > right || p.x + p.w < left || p.y > bottom || p.y + p.h < top) continue;
    n += 1 + (podsOn[p.name]?.length ?? 0);
  }
  return n;
}

const desiredPods = new WeakMap<object, number>();

/**
 * Counts machines and Pods. Pods that workloads are about to create count too, up to the level of
 * tiles, so that the map does not change its level in the middle of a bring-up.
 */
function expectedThings({ machines, pods, objects }: ClusterView): number {
  const desired =
    desiredPods.get(objects) ??
    Object.values(objects).reduce((n, o) => n + (WORKLOADS.has(o.kind) ? o.wanted : 0), 0);
  desiredPods.set(objects, desired);
  return Math.max(machines.length + pods.size, Math.min(machines.length + desired, 2 * CARD_MAX));
}

/**
 * Returns the level of detail: the user's choice, or one derived from the number of things in the
 * cluster or, after zooming, in the viewport.
 */
export function useLevel() {
  const [auto, setAuto] = useState<Level>('card');
  const next = useCluster((s) => nextLevel(auto, expectedThings(s)));
  const large = useCluster((s) => expectedThings(s) > CARD_MAX);
  const [looking, setLooking] = useState<Level>();
  const [chosen, choose] = useState<Level>();
  if (next !== auto) setAuto(next);
  const look = useCallback((l: Layout, w: Window): void => {
    setLooking(nextLevel(l.level, thingsIn(l, w)));
  }, []);
  const forget = useCallback((): void => setLooking(undefined), []);
  return { level: chosen ?? looking ?? next, chosen, choose, look, forget, large };
}
