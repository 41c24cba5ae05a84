import { SchedulerCluster } from '../testing/SchedulerCluster.ts';
import { figure, print } from './Figure.ts';
import { SECOND } from '../../engine/sim/time.ts';

/** The scheduling constraints of the measured Pods. Models: test/integration/scheduler_perf */
type Workload = 'basic' | 'spread' | 'podaffinity';

/** Size of a run. */
interface ThroughputOptions {
  readonly workload: Workload;
  readonly nodes: number;
  /** Pods bound before the measurement. */
  readonly init: number;
  /** Pods measured. */
  readonly pods: number;
}

/** The result of a run. */
interface Throughput extends ThroughputOptions {
  /** CPU seconds from the first create to the last binding, all included. */
  readonly seconds: number;
  readonly podsPerSecond: number;
  /** Pods that were bound; fewer than requested is a fault. */
  readonly bound: number;
}

const ZONES = ['moon-1', 'moon-2', 'moon-3'];

/** A node as upstream's benchmark makes it. */
export function throughputNode(i: number): object {
  const name = `node-${String(i).padStart(5, '0')}`;
  const capacity = { cpu: '4', memory: '32Gi', pods: '110' };
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: {
      name,
      labels: {
        'kubernetes.io/hostname': name,
        'topology.kubernetes.io/zone': ZONES[i % ZONES.length],
      },
    },
    status: { capacity, allocatable: capacity },
  };
}

function podSpec(workload: Workload, init: boolean): object {
  const requests = { cpu: '100m', memory: '500Mi' };
  // No controller here removes the taint that admission adds to a new node.
  const tolerations = [{ key: 'node.kubernetes.io/not-ready', operator: 'Exists' }];
  const containers = [{ name: 'c', image: 'app:1', resources: { requests } }];
  const spec = { containers, tolerations };
  const labelSelector = { matchLabels: { color: 'blue' } };
  const topologyKey = 'topology.kubernetes.io/zone';
  if (workload === 'spread' && !init) {
    const whenUnsatisfiable = 'DoNotSchedule';
    const constraint = { maxSkew: 5, topologyKey, whenUnsatisfiable, labelSelector };
    return { ...spec, topologySpreadConstraints: [constraint] };
  }
  if (workload !== 'podaffinity') return spec;
  const term = { topologyKey, labelSelector };
  const podAffinity = { requiredDuringSchedulingIgnoredDuringExecution: [term] };
  return { ...spec, affinity: { podAffinity } };
}

/** A Pod of a workload; `init`: one of those bound before the measurement. */
export function throughputPod(workload: Workload, i: number, init: boolean): object {
  const blue = workload === 'podaffinity' || (workload === 'spread' && !init);
  const metadata = {
    name: `pod-${String(i).padStart(6, '0')}`,
    namespace: 'default',
    ...(blue ? { labels: { color: 'blue' } } : {}),
  };
  return { apiVersion: 'v1', kind: 'Pod', metadata, spec: podSpec(workload, init) };
}

/**
 * Runs of the benchmark by id; the target is the real scheduler's figure on such a machine, doubled
 * except for basic.
 */
const RUNS: Readonly<Record<string, readonly [Workload, string]>> = {
  'schedule-basic': ['basic', '>= 380'],
  'schedule-spread': ['spread', '>= 188'],
  'schedule-podaffinity': ['podaffinity', '>= 108'],
};

/** Ids of the benchmark's runs. */
export const SCHEDULE_THROUGHPUTS = Object.keys(RUNS);

/** Id of the run that compares sizes. */
export const SCHEDULE_GROWTH = ['schedule-growth'];

/** What a Pod costs on 5,000 nodes against 500, with sampling. */
export function scheduleGrowth(id: string): void {
  const cost = (nodes: number) => {
    const run = measure({ workload: 'basic', nodes, init: 1000, pods: 10_000 });
    return run.seconds / run.bound;
  };
  const small = cost(500);
  const what = 'cost of a Pod on 5,000 nodes against 500, sampled';
  print(figure(id, what, cost(5000) / small, { unit: '×', target: '<= 1.5' }));
}

/** Measures one run at upstream's size and prints it. */
export function scheduleThroughput(id: string): void {
  const [workload, target] = RUNS[id]!;
  const run = measure({ workload, nodes: 5000, init: 1000, pods: 10_000 });
  const what = `schedule throughput, ${workload}: 5,000 nodes, 1,000 + ${run.bound} Pods`;
  print(figure(id, what, run.podsPerSecond, { unit: 'Pods/CPU-s', target }));
}

/** Measures how many Pods a second go through API server, store and scheduler. */
function measure(o: ThroughputOptions): Throughput {
  const cluster = new SchedulerCluster();
  cluster.create('/api/v1/nodes', range(o.nodes, throughputNode));
  const pods = '/api/v1/namespaces/default/pods';
  cluster.create(
    pods,
    range(o.init, (i) => throughputPod(o.workload, i, true)),
  );
  cluster.settle(o.init);
  const bodies = range(o.pods, (i) => throughputPod(o.workload, o.init + i, false));
  const start = process.cpuUsage();
  cluster.create(pods, bodies);
  cluster.settle(o.init + o.pods);
  const { user, system } = process.cpuUsage(start);
  const seconds = (user + system) / SECOND;
  const bound = cluster.bound - o.init;
  return { ...o, seconds, podsPerSecond: bound / seconds, bound };
}

function range<T>(n: number, f: (i: number) => T): T[] {
  return Array.from({ length: n }, (_, i) => f(i));
}
