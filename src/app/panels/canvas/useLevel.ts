import { useCallback, useState } from 'react';
import { fitted, type MapViewport } from '../../base/graph/viewport.ts';
import type { Layout, Level } from '../../base/graph/layout.ts';
import { CARD_MAX, nextLevel } from '../../base/graph/level.ts';
import { readCluster, useCluster } from '../../base/stores/clusterStore.ts';
import type { ClusterView } from '../../base/stores/ClusterView.ts';
import type { Size } from '../../base/kit/geometry.ts';

const WORKLOADS = new Set(['Deployment', 'StatefulSet', 'DaemonSet']);

type Window = MapViewport & Size;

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

/** Returns the viewport for another level that keeps the central machine's place and size. */
export function anchored(was: Layout, l: Layout, v: Window): MapViewport | undefined {
  if (was.level === l.level) return undefined;
  const { width, height } = v;
  const cx = (width / 2 - v.x) / v.zoom;
  const cy = (height / 2 - v.y) / v.zoom;
  let best: string | undefined;
  let distance = Infinity;
  for (const p of was.places.values()) {
    const d = Math.hypot(p.x + p.w / 2 - cx, p.y + p.h / 2 - cy);
    if (d < distance) [best, distance] = [p.name, d];
  }
  const from = was.places.get(best ?? '');
  const to = l.places.get(best ?? '');
  if (!from || !to) return fitted(l, width, height);
  const zoom = Math.min(Math.max((v.zoom * from.w) / to.w, 0.05), 3);
  const sx = v.x + (from.x + from.w / 2) * v.zoom;
  const sy = v.y + (from.y + from.h / 2) * v.zoom;
  return { x: sx - (to.x + to.w / 2) * zoom, y: sy - (to.y + to.h / 2) * zoom, zoom };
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
