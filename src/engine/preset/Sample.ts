import type { ClusterConfig, MachineConfig } from '../api/ClusterConfig.ts';
import type { Pod } from '../api/core/pod/fields.ts';
import { workerMachine, ZONE_LABEL } from '../api/machines.ts';
import type { KubeObject } from '../api/meta/ObjectMeta.ts';
import { prefixOf } from '../apiserver/storage.ts';
import { Cluster } from '../Cluster.ts';
import type { Actor } from '../sim/Actor.ts';
import { MS, SECOND } from '../sim/time.ts';
import type { Workload } from './workloads.ts';
import { manifestsOf } from './workloads.ts';

/** The sample's worker and workload. Their names occur in no other text of a cluster. */
export const SAMPLE_NODE: MachineConfig = {
  ...workerMachine(0),
  name: 'sample-node',
  ip: '10.0.249.249',
  labels: { [ZONE_LABEL]: 'sample-zone' },
};
export const SAMPLE_APP: Workload = { namespace: 'sample-team', name: 'sample-app', replicas: 1 };

const JOIN_US = 5 * SECOND;

/** Time after which the timers of a Pod's start have expired. */
const SETTLE_US = 100 * SECOND;

/** Sends a POST that belongs to no chain. */
export function post(c: Cluster, request: { readonly path: string; readonly body: unknown }): void {
  c.command({ do: 'request', method: 'POST', background: true, ...request });
}

/** Runs a cluster to a time, and on until no message and no write of etcd is in progress. */
export function runUntilQuiet({ sim, etcds }: Cluster, until: number): void {
  sim.runUntil(until);
  while (
    etcds.some((m) => m.etcd.state.saving) ||
    sim.queue.sorted().some((e) => e.from !== e.to)
  ) {
    sim.runUntil(sim.now + MS);
  }
}

/**
 * A cluster with one worker and one workload of one Pod, started the plain way. It boots exactly as
 * the preset's control plane does, so both have the same add-ons with the same uids.
 */
export class Sample {
  readonly cluster: Cluster;
  /** The processes of the worker. */
  readonly actors: readonly Actor[];
  /** The workload's Pod, and those of the DaemonSets on the worker. */
  readonly pod: Pod;
  readonly daemonPods: readonly Pod[];

  constructor(config: ClusterConfig) {
    const preset = { ...config.preset!, nodes: 0 };
    const c = (this.cluster = new Cluster({ ...config, workers: [SAMPLE_NODE], preset }));
    c.boot([SAMPLE_NODE.name]);
    c.startMachine(SAMPLE_NODE.name);
    post(c, { path: '/api/v1/namespaces', body: { metadata: { name: SAMPLE_APP.namespace } } });
    c.sim.runUntil(c.sim.now + JOIN_US);
    for (const request of manifestsOf(SAMPLE_APP, preset.probes)) post(c, request);
    runUntilQuiet(c, c.sim.now + SETTLE_US);
    this.actors = c.sim.actors.filter((a) => a.machine === SAMPLE_NODE.name);
    this.pod = this.stored<Pod>('pods')[0]!;
    this.daemonPods = this.stored<Pod>('pods', 'kube-system').filter(
      (p) => p.spec?.nodeName === SAMPLE_NODE.name,
    );
  }

  /** Returns objects as etcd stores them. */
  stored<T extends KubeObject>(resource: string, namespace = SAMPLE_APP.namespace): T[] {
    const found: T[] = [];
    const { cache } = this.cluster.apiServers[0]!.apiServer;
    cache.each(prefixOf(resource, namespace), (kv) => void found.push(kv.value as T));
    return found;
  }

  /** Returns the ids of a Pod's sandbox and containers. */
  runtimeIds(pod: Pod): readonly string[] {
    const { sandboxes, containers } = this.cluster.runtimes
      .at(-1)!
      .containerd.pod(pod.metadata!.uid!);
    return [...sandboxes, ...containers].map((x) => x.id);
  }
}
