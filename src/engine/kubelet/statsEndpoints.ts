import type { ApiResponse } from '../api/Request.ts';
import { rfc3339 } from '../sim/rfc3339.ts';
import { MS, SECOND } from '../sim/time.ts';
import type { Counters } from '../runtime/usage/Cgroup.ts';
import { totalOf } from '../runtime/usage/Cgroup.ts';
import { SAMPLE_US } from '../sim/sampling.ts';
import type { ContainerStats, NodeStats, StatsSources } from '../runtime/usage/nodeStats.ts';
import { byPod, nodeStats } from '../runtime/usage/nodeStats.ts';

type Series<T> = readonly (readonly [labels: string, value: T])[];

function podLabels(key: string): string {
  const [namespace, name] = key.split('/');
  return `namespace="${namespace}",pod="${name}"`;
}

/** Models: pkg/kubelet/metrics/collectors/resource_metrics.go, without the HELP lines */
function resourceMetrics(stats: NodeStats): string {
  const family = <T>(name: string, series: Series<T>, read: (value: T) => number): string[] => [
    `# TYPE ${name} ${name.endsWith('_total') ? 'counter' : 'gauge'}`,
    ...series.map(([labels, v]) => `${name}${labels} ${read(v)} ${Math.floor(stats.at / MS)}`),
  ];
  const usage = (scope: string, series: Series<Counters>): string[] => [
    ...family(`${scope}_cpu_usage_seconds_total`, series, (c) => c.cpuUs / SECOND),
    ...family(`${scope}_memory_working_set_bytes`, series, (c) => c.memoryBytes),
  ];
  const containers = stats.containers.map(
    (c) => [`{container="${c.name}",${podLabels(c.key)}}`, c] as const,
  );
  const pods = [...byPod(stats)].map(
    ([key, all]) => [`{${podLabels(key)}}`, totalOf(all)] as const,
  );
  return [
    ...usage('container', containers),
    ...family('container_start_time_seconds', containers, (c) => c.startedAt / SECOND),
    ...usage('node', [['', stats]]),
    ...usage('pod', pods),
    '# TYPE resource_scrape_error gauge\nresource_scrape_error 0\n',
  ].join('\n');
}

/** Models: k8s.io/kubelet/pkg/apis/stats/v1alpha1 Summary, as with `only_cpu_and_memory` */
function summary(stats: NodeStats, before: NodeStats): object {
  const time = rfc3339(stats.at);
  const figures = (now: Counters, old: Counters) => ({
    cpu: {
      time,
      usageNanoCores: Math.round((1e9 * (now.cpuUs - old.cpuUs)) / (stats.at - before.at)),
      usageCoreNanoSeconds: now.cpuUs * 1000,
    },
    memory: { time, workingSetBytes: now.memoryBytes },
  });
  const earlier = ({ key, name, startedAt }: ContainerStats): Counters =>
    totalOf(
      before.containers.filter(
        (c) => c.key === key && c.name === name && c.startedAt === startedAt,
      ),
    );
  const { cpu, memory } = figures(stats, before);
  return {
    node: {
      nodeName: stats.node,
      cpu,
      memory: { ...memory, availableBytes: stats.availableBytes },
    },
    pods: [...byPod(stats)].map(([key, all]) => ({
      podRef: { name: key.split('/')[1], namespace: key.split('/')[0] },
      containers: all.map((c) => ({
        name: c.name,
        startTime: rfc3339(c.startedAt),
        ...figures(c, earlier(c)),
      })),
      ...figures(totalOf(all), totalOf(all.map(earlier))),
    })),
  };
}

/** Returns the response of the kubelet's `/metrics/resource` or `/stats/summary`. */
export function statsResponse(path: string, sources: StatsSources, now: number): ApiResponse {
  const stats = nodeStats(sources, now);
  if (path === 'metrics/resource') return { code: 200, body: resourceMetrics(stats) };
  const before = nodeStats(sources, now - (now % SAMPLE_US) - 2 * SAMPLE_US);
  return { code: 200, body: summary(stats, before) };
}
