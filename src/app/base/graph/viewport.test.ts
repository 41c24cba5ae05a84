import { describe, expect, it } from 'vitest';
import { fitted, layoutBoxIn } from './viewport.ts';
import { viewportOn } from './viewportOn.ts';
import { layout } from './layout.ts';
import { bodyOf, stationOf } from './stations.ts';

const L = layout(
  [
    ...[1, 2, 3].map((i) => ({ name: `cp-${i}`, controlPlane: true })),
    ...[1, 2, 3].map((i) => ({ name: `worker-${i}`, controlPlane: false })),
  ],
  'card',
);

describe('the camera of a presentation', () => {
  it('shows the whole without a hop', () => {
    expect(viewportOn(L, [], { width: 1000, height: 600 })).toEqual(fitted(L, 1000, 600));
  });
  it('brings both ends of a hop into the window, larger than the whole', () => {
    const from = 'worker-2/kubelet';
    const to = 'cp-2/kube-apiserver';
    const { x, y, zoom } = viewportOn(L, [{ from, to }], { width: 1000, height: 600 });
    expect(zoom).toBeGreaterThan(fitted(L, 1000, 600).zoom);
    expect(zoom).toBeLessThanOrEqual(2);
    for (const actor of [from, to]) {
      const s = stationOf(L, actor)!;
      expect(x + s.x * zoom).toBeGreaterThan(0);
      expect(x + (s.x + s.w) * zoom).toBeLessThan(1000);
      expect(y + s.y * zoom).toBeGreaterThan(0);
      expect(y + (s.y + s.h) * zoom).toBeLessThan(600);
    }
  });
  it('shows the first Pod below a worker’s kubelet', () => {
    const own = { from: 'worker-2/kubelet', to: 'worker-2/containerd' };
    const { y, zoom } = viewportOn(L, [own], { width: 1280, height: 510 });
    const water = bodyOf(L.places.get('worker-2')!, L);
    expect(y + (water.y + water.h / 2 + 24) * zoom).toBeLessThan(510);
  });
  it.each(['cp-2', 'worker-3'])('shows %s and its neighbours whole after a fault', (name) => {
    const own = { from: 'cp-1/etcd', to: 'cp-1/etcd' };
    const { x, y, zoom } = viewportOn(L, [own], { width: 1280, height: 510 }, [name]);
    for (const p of [...L.places.values()].filter((p) => p.row === L.places.get(name)!.row)) {
      expect(Math.min(x + p.x * zoom, y + p.y * zoom)).toBeGreaterThan(0);
      expect(x + (p.x + p.w) * zoom).toBeLessThan(1280);
      expect(y + (p.y + p.h) * zoom).toBeLessThan(510);
    }
  });
  it('enlarges the print on a projector instead of the gaps', () => {
    const room = layoutBoxIn({ width: 1920, height: 800 }, { width: 840, height: 370 });
    const machines = [...L.places.values()];
    expect(fitted(layout(machines, 'card', room), 1920, 800).zoom).toBe(2);
  });
  it('is never closer than twice, even at work within one process', () => {
    const own = { from: 'cp-1/kube-scheduler', to: 'cp-1/kube-scheduler' };
    expect(viewportOn(L, [own], { width: 1400, height: 900 }).zoom).toBe(2);
  });
});
