import { describe, expect, it } from 'vitest';
import { Cache } from './cache/Cache.ts';
import type { Zone } from './cache/NodeTree.ts';
import type { Profile } from './config/KubeSchedulerConfiguration.ts';
import { profileFramework } from './config/profileFramework.ts';
import { DEFAULT_ARGS } from './config/pluginArgs.ts';
import { findNodes } from './findNodes.ts';
import type { Handle } from './framework/Plugin.ts';
import { PodInfo } from './framework/PodInfo.ts';
import { runCycle } from './schedulingCycle.ts';

const POD = new PodInfo({ metadata: { name: 'p' }, spec: { containers: [{ name: 'c' }] } });

/** Creates a framework with `nodes` identical nodes. */
function over(nodes: number, profile: Partial<Profile> = {}) {
  const cache = new Cache(new Map<string, number>(), new Map<string, Zone>());
  for (let i = 0; i < nodes; i++) {
    const allocatable = { cpu: '4', memory: '8Gi', pods: '10' };
    cache.setNode({ metadata: { name: `n${i}` }, status: { allocatable } });
  }
  const listers = { services: () => [], namespaces: () => [], namespaceLabels: () => ({}) };
  const handle = { snapshot: cache, listers, preempting: () => false } as unknown as Handle;
  const own = { schedulerName: 'default-scheduler', ...profile };
  return profileFramework(own, handle, { podsFor: () => [] });
}

function found(nodes: number, percentage: number, start = 0, profile: Partial<Profile> = {}) {
  const f = over(nodes, profile);
  const { feasible, nextStart } = findNodes(f, f.newCycle(), POD, { start, percentage });
  return { fit: feasible.length, first: feasible[0]!.name, nextStart };
}

describe('looking for nodes', () => {
  it('[SF3] looks at all of fewer than 100, else at a share, at least at 100', () => {
    expect(found(99, 10).fit).toBe(99);
    expect(found(1000, 0).fit).toBe(420);
    expect(found(1000, 30).fit).toBe(300);
    expect(found(500, 1).fit).toBe(100);
    expect(found(500, 1, 0, { percentageOfNodesToScore: 50 }).fit).toBe(250);
  });

  it('[SF3] goes on where the last cycle ended, round all nodes', () => {
    expect(found(500, 20, 450)).toEqual({ fit: 100, first: 'n450', nextStart: 50 });
  });

  it('[SF3] takes the first that fits when no plugin scores', () => {
    const plugins = { score: { disabled: [{ name: '*' }] } };
    expect(found(500, 0, 7, { plugins })).toEqual({ fit: 1, first: 'n7', nextStart: 8 });
  });
});

describe('choosing a node', () => {
  const input = (nodes: number) => ({
    framework: over(nodes),
    pod: POD,
    attempt: 1,
    at: 0,
    wokenBy: '',
    start: 0,
    percentage: 0,
    preemptionArgs: DEFAULT_ARGS.DefaultPreemption,
    draw: (n: number) => n - 1,
  });

  it('[SF4] takes a single feasible node without scores', () => {
    const { decision } = runCycle(input(1));
    expect(decision.node).toBe('n0');
    expect(decision.scores).toEqual([]);
  });

  it('[SF1] lists nodes with the same shortage as one group', () => {
    const containers = [{ name: 'c', resources: { requests: { cpu: '5' } } }];
    const pod = new PodInfo({ spec: { containers, preemptionPolicy: 'Never' } });
    expect(runCycle({ ...input(3), pod }).decision.refused).toMatchObject([
      { status: { reasons: ['Insufficient cpu'] }, nodes: ['n0', 'n1', 'n2'] },
    ]);
  });

  it('[SF4] draws one of equal totals', () => {
    const { decision } = runCycle(input(3));
    expect(decision.tie).toEqual({ of: ['n0', 'n1', 'n2'], drawn: 2 });
    expect(decision.node).toBe('n2');
  });
});
