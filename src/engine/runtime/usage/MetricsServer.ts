import type { NodeMetrics, PodMetrics, ResourceUsage } from '../../api/metrics/ResourceMetrics.ts';
import { canonicalQuantity } from '../../api/quantity.ts';
import type { MetricsCall, MetricsReply } from '../../api/Request.ts';
import type { Actor } from '../../sim/Actor.ts';
import type { PMap } from '../../sim/PMap.ts';
import { rfc3339 } from '../../sim/rfc3339.ts';
import { MS, SECOND } from '../../sim/time.ts';
import { flagOf } from '../programs/common.ts';
import { argvOf } from '../argvOf.ts';
import { durationUs } from '../fakes.ts';
import type { RuntimeView } from '../RuntimeView.ts';
import type { Counters } from './Cgroup.ts';
import type { NodeStats } from './nodeStats.ts';
import { byPod } from './nodeStats.ts';

/** The default of `--metric-resolution`; the published manifest sets 15 s. */
const RESOLUTION_US = 60 * SECOND;
/** The lowest resolution, and the age from which a new container's start counts as a sample. */
const WINDOW_MIN_US = 10 * SECOND;

/** The last two samples of a node, newest first. */
export type Scrapes = readonly NodeStats[];

type Runtime = RuntimeView & { readonly state: { readonly scrapes: PMap<string, Scrapes> } };

function usageOf({ cpuUs, memoryBytes }: Counters, earlierUs: number, us: number): ResourceUsage {
  return {
    cpu: canonicalQuantity(`${Math.round((1e9 * (cpuUs - earlierUs)) / us)}n`)!,
    memory: canonicalQuantity(`${Math.ceil(memoryBytes / 1024)}Ki`)!,
  };
}

function windowOf(at: number, us: number): { timestamp: string; window: string } {
  return { timestamp: rfc3339(at), window: `${Math.round(us / MS) / 1000}s` };
}

function nodeMetrics([last, before]: Scrapes): readonly NodeMetrics[] {
  if (!last || !before || last.cpuUs < before.cpuUs) return [];
  const us = last.at - before.at;
  const usage = usageOf(last, before.cpuUs, us);
  return [{ metadata: { name: last.node }, ...windowOf(last.at, us), usage }];
}

/** A Pod has metrics when each of its containers has two samples. */
function podMetrics([last, before]: Scrapes, wanted: string): readonly PodMetrics[] {
  if (!last || !before) return [];
  const prefix = wanted && `${wanted}/`;
  const selected = (stats: NodeStats) =>
    byPod({ ...stats, containers: stats.containers.filter((c) => c.key.startsWith(prefix)) });
  const pods = selected(last);
  if (pods.size === 0) return [];
  const earlier = selected(before);
  return [...pods].flatMap(([key, all]) => {
    const [namespace = '', name = ''] = key.split('/');
    const windows = all.map((c) => last.at - Math.max(before.at, c.startedAt));
    const isYoung = all.some((c) => last.at - c.startedAt < WINDOW_MIN_US);
    if (isYoung) return [];
    const containers = all.map((c, i) => {
      const old = earlier.get(key)?.find((o) => o.name === c.name && o.startedAt === c.startedAt);
      return { name: c.name, usage: usageOf(c, old?.cpuUs ?? 0, windows[i]!) };
    });
    return [{ metadata: { name, namespace }, ...windowOf(last.at, windows[0]!), containers }];
  });
}

/**
 * The program of the metrics-server containers of a machine. It reads the counters of all kubelets
 * periodically and computes usage from the last two samples.
 * Models: kubernetes-sigs/metrics-server pkg/scraper, pkg/storage
 */
export class MetricsServer {
  readonly #actor: Actor;
  readonly #runtime: Runtime;

  constructor(actor: Actor, runtime: Runtime) {
    this.#actor = actor;
    this.#runtime = runtime;
  }

  /** Requests a sample of every node, and drops the samples of nodes that cannot be reached. */
  scrape(id: string): void {
    const { scrapes, specs } = this.#runtime.state;
    for (const key of scrapes.keys()) if (!this.#runs(key.split('/')[0]!)) scrapes.delete(key);
    if (!this.#runs(id)) return;
    const { sim } = this.#actor;
    sim.because(0, 0);
    for (const kubelet of sim.actors.filter((a) => a.name.endsWith('/kubelet'))) {
      if (!kubelet.up || sim.silent(this.#actor, kubelet))
        scrapes.delete(`${id}/${kubelet.machine}`);
      else this.#actor.send(kubelet, 'server.scrape', id);
    }
    const us = durationUs(flagOf(argvOf(specs.get(id)!), 'metric-resolution')) || RESOLUTION_US;
    this.#actor.after(Math.max(WINDOW_MIN_US, us), 'containerd.scrape', id);
  }

  /** Stores a kubelet's sample. */
  store(id: string, stats: NodeStats): void {
    const { scrapes } = this.#runtime.state;
    const key = `${id}/${stats.node}`;
    const [last] = scrapes.get(key) ?? [];
    if (last?.at !== stats.at) scrapes.set(key, last ? [stats, last] : [stats]);
  }

  /** Sends the stored metrics to the API server that has forwarded a request. */
  respond({ call, server, podUid, resource, namespace }: MetricsCall): void {
    const own = this.#runtime.pod(podUid).containers.find((c) => this.#runs(c.id));
    const items: (NodeMetrics | PodMetrics)[] = [];
    this.#runtime.state.scrapes.range(`${own?.id}/`, `${own?.id}0`, (samples) => {
      if (resource === 'nodes') items.push(...nodeMetrics(samples));
      if (resource === 'pods') items.push(...podMetrics(samples, namespace));
    });
    const reply: MetricsReply = own ? { call, items } : { call };
    this.#actor.send(this.#actor.sim.actor(server), 'apiserver.afterMetrics', reply);
  }

  #runs(id: string): boolean {
    return this.#runtime.state.servers.get(id)?.[0]?.model === 'metrics-server';
  }
}
