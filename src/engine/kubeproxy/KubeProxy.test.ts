import { describe, expect, it } from 'vitest';
import { Cluster } from '../Cluster.ts';
import { SECOND } from '../sim/time.ts';
import type { KubeProxy } from './KubeProxy.ts';

describe('kube-proxy', () => {
  it('[NW3] makes one full sync in every hour without changes', () => {
    const cluster = new Cluster({ seed: 1, controlPlanes: 1, workers: 1, addons: true });
    cluster.boot();
    const { sim } = cluster;
    const proxy = sim.find('worker-1/kube-proxy')!;
    const { state } = proxy.parts.get('proxier') as KubeProxy;
    sim.runUntil(sim.now + 10 * SECOND);
    // Alone, it gets no changes, and hours take few steps.
    for (const actor of sim.actors) if (actor !== proxy && actor.up) sim.stop(actor, 'power');
    const before = state.fullSyncs;
    const syncs = [1, 2, 3].map(() => {
      sim.runUntil(sim.now + 3600 * SECOND);
      return state.fullSyncs - before;
    });
    expect(syncs).toEqual([1, 2, 3]);
    expect(sim.faults).toEqual([]);
  });
});
