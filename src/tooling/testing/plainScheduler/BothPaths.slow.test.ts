import { describe, expect, it } from 'vitest';
import { BothPaths } from './BothPaths.ts';
import { full, portTaken } from './filters.ts';
import { randomCase } from './randomCase.ts';

/** Schedules all Pods of a case and compares both paths at every step. */
function scheduleAll(seed: number, nodes: number, pods: number): BothPaths {
  const both = new BothPaths(randomCase(seed, nodes, pods));
  for (const pod of both.pods) {
    const fast = both.fast(pod)();
    expect(fast, `seed ${seed}, ${pod.key}`).toEqual(both.plain(pod));
    both.place(pod, fast);
  }
  return both;
}

describe('the scheduler against a plain path over all plugins and all nodes', () => {
  it('[SC3] decides the same on 50 random clusters, Pod after Pod', () => {
    for (let seed = 0; seed < 50; seed++) scheduleAll(seed, 2 + (seed % 24), 8 + (seed % 16));
  });

  it('[SC3] decides the same on 500 nodes', () => {
    scheduleAll(500, 500, 8);
  });

  it('[SC3] no node is over its allocatable, no host port is taken twice', () => {
    const { standing } = scheduleAll(1, 6, 40);
    for (const [i, { pod, node }] of standing.entries()) {
      const others = standing.filter((_, k) => k !== i);
      const cluster = { nodes: [node], standing: others, namespace: () => ({}) };
      expect(full(cluster, pod, node)).toBe(false);
      expect(portTaken(cluster, pod, node)).toBe(false);
    }
  });
});
