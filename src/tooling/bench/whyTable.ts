import type { Pod } from '../../engine/api/core/pod/fields.ts';
import { whyOf } from '../../engine/scheduler/why/SchedulerWhy.ts';
import { SchedulerCluster } from '../testing/SchedulerCluster.ts';
import { cpuSeconds, figure, median, print } from './Figure.ts';
import { throughputNode, throughputPod } from './scheduleThroughput.ts';

/** Ids of this benchmark's figures. */
export const WHY_TABLES = ['why-table'];

/** Nodes of the largest table. */
export const WHY_NODES = 5000;

const PODS = 1000;
const ROUNDS = 15;

const range = <T>(n: number, f: (i: number) => T) => Array.from({ length: n }, (_, i) => f(i));

function bigCluster(pods: number): SchedulerCluster {
  const cluster = new SchedulerCluster();
  cluster.create('/api/v1/nodes', range(WHY_NODES, throughputNode));
  const bodies = range(pods, (i) => throughputPod('spread', i, true));
  cluster.create('/api/v1/namespaces/default/pods', bodies);
  cluster.settle(pods);
  return cluster;
}

/** The table of a Pod that every node would take. */
export function bigWhyTable() {
  return whyOf(bigCluster(0).scheduler).explain(throughputPod('spread', 0, false) as Pod);
}

/** What the whole table of one Pod costs the worker: all nodes × all plugins, nothing sampled. */
export function whyTable(): void {
  const cluster = bigCluster(PODS);
  for (const workload of ['basic', 'spread'] as const) {
    const pod = throughputPod(workload, PODS, false) as Pod;
    const took = range(ROUNDS, () =>
      cpuSeconds(() => void structuredClone(whyOf(cluster.scheduler).explain(pod))),
    );
    const what = `the table of one Pod over 5,000 nodes, copied for the page: ${workload}`;
    print(figure('why-table', what, median(took) * 1000, { unit: 'ms', target: '<= 100' }));
  }
}
