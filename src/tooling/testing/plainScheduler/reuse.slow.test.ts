import { describe, expect, it } from 'vitest';
import type { Node } from '../../../engine/api/core/node/fields.ts';
import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import { DEFAULT_CONFIGURATION } from '../../../engine/scheduler/config/KubeSchedulerConfiguration.ts';
import { DEFAULT_ARGS } from '../../../engine/scheduler/config/pluginArgs.ts';
import { profileFramework } from '../../../engine/scheduler/config/profileFramework.ts';
import type { Framework } from '../../../engine/scheduler/framework/Framework.ts';
import { PodInfo } from '../../../engine/scheduler/framework/PodInfo.ts';
import { runCycle } from '../../../engine/scheduler/schedulingCycle.ts';
import { SchedulerWorld } from '../golden/schedulerWorld.ts';
import { randomCase, RandomObjects } from './randomCase.ts';

function decide(framework: Framework, pod: PodInfo) {
  const attempt = { attempt: 1, at: 0, wokenBy: '', start: 0, percentage: 0, draw: () => 0 };
  const preemptionArgs = DEFAULT_ARGS.DefaultPreemption;
  return runCycle({ ...attempt, framework, pod, preemptionArgs }).decision;
}

/** Schedules replicas of a few templates while nodes change and Pods leave. */
function compareWithFresh(seed: number): void {
  const { nodes, namespaces, pods } = randomCase(seed, 8, 2 + seed);
  const expected = { nodes: [], snapshotOrder: [], results: [] };
  const world = new SchedulerWorld({ objects: [...nodes, ...namespaces], pods, expected });
  const { cache, framework } = world;
  const random = new RandomObjects(seed + 1000);
  let previous: PodInfo | undefined;
  for (let i = 0; i < 60; i++) {
    const { metadata, spec } = random.pick(...world.pods).pod;
    const pod = {
      metadata: { ...metadata, name: `p${i}`, uid: `u${i}` },
      spec: { ...spec, priority: random.pick(0, 10) },
    };
    previous = new PodInfo(pod, previous);
    const profile = DEFAULT_CONFIGURATION.profiles[0]!;
    const fresh = profileFramework(profile, framework.handle, framework.nominator);
    const decision = decide(framework, previous);
    expect(decision, `seed ${seed}, step ${i}`).toEqual(decide(fresh, new PodInfo(pod)));
    if (decision.node) cache.addPod(previous, decision.node);
    const node = random.pick(...cache.nodes);
    if (random.often(30) && node.pods[0]) cache.removePod(node.pods[0], node.name);
    if (random.often(5) && cache.nodes.length > 1) cache.removeNode(node.name);
    if (random.often(25)) cache.setNode(random.node(i % 10) as Node);
  }
}

function sized(wanted: string, actual: string): Pod {
  const container = (cpu: string) => ({ name: 'c', resources: { requests: { cpu } } });
  return {
    spec: { containers: [container(wanted)] },
    status: { containerStatuses: [container(actual)] },
  };
}

describe('results that are reused between Pods', () => {
  it('[SC9] give the same tables as a new framework with a newly parsed Pod', () => {
    for (let seed = 0; seed < 16; seed++) compareWithFresh(seed);
  });

  it('[SC9] replicas share their parsed requests, except during a resize', () => {
    const before = new PodInfo(sized('2', '2'));
    expect(new PodInfo(sized('2', '2'), before).requests).toBe(before.requests);
    const during = new PodInfo(sized('1', '2'), before);
    const after = new PodInfo(sized('1', '1'), during);
    const replica = new PodInfo(sized('1', '2'), after);
    expect([during, after, replica].map((p) => p.requests.milliCPU)).toEqual([2000, 1000, 2000]);
  });
});
