import type { MachineConfig } from '../../engine/api/ClusterConfig.ts';
import { workerMachine } from '../../engine/api/machines.ts';
import type { Pod } from '../../engine/api/core/pod/fields.ts';
import { Cluster } from '../../engine/Cluster.ts';
import { SECOND } from '../../engine/sim/time.ts';
import { openPreset } from '../../engine/preset/openPreset.ts';
import { scenarioConfig } from '../../course/scenarios/scenarios.ts';

const IMAGE = 'nginx:1.27';
const PATH = '/api/v1/namespaces/default/pods';
/** Pods that are created in one step of the clock. */
const BATCH = 50;
/** A cluster with more Pods starts as a preset. */
const FILLED_MAX = 10_000;

/** Workers with room for what a bench puts on them, the image on disk. */
function worker(i: number): MachineConfig {
  const images = [`docker.io/library/${IMAGE}`];
  return { ...workerMachine(i), cpu: '64', memory: '256Gi', images };
}

/** Boots a cluster of three control-plane machines and `nodes` workers. */
export function benchCluster(nodes: number, seed = 1): Cluster {
  const workers = Array.from({ length: nodes }, (_, i) => worker(i));
  const c = new Cluster({ seed, controlPlanes: 3, workers });
  c.boot();
  return c;
}

type Annotations = Readonly<Record<string, string>>;

let idle: { readonly nodes: number; readonly pods: number; readonly cluster: Cluster } | undefined;

/** Returns a settled cluster, reusing it for the next figure of the same size. */
export function idleCluster(nodes: number, pods: number): Cluster {
  if (idle?.nodes !== nodes || idle.pods !== pods) {
    idle = undefined;
    const preset = { nodes, pods, services: Math.ceil(pods / 15), probes: true };
    const cluster =
      pods > FILLED_MAX
        ? openPreset({ ...scenarioConfig('large', 1), preset })
        : benchCluster(nodes);
    if (pods <= FILLED_MAX) fill(cluster, pods);
    // Run until each kubelet has synced each of its Pods once more.
    cluster.sim.runUntil(cluster.sim.now + 90 * SECOND);
    idle = { nodes, pods, cluster };
  }
  return idle.cluster;
}

function podOf(i: number, nodeName: string, annotations: Annotations): Pod {
  const probe = { httpGet: { path: '/', port: 80 }, periodSeconds: 10 };
  const container = { name: 'web', image: IMAGE, readinessProbe: probe };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: `web-${i}`, labels: { app: 'web' }, annotations },
    spec: { nodeName, containers: [container] },
  } as Pod;
}

function readyPods(c: Cluster): number {
  let ready = 0;
  const server = c.apiServers.find((s) => s.apiServer.ready)!;
  server.apiServer.state.cache.range('/registry/pods/', '/registry/pods0', (kv) => {
    const { conditions } = (kv.value as Pod).status ?? {};
    if (conditions?.some((x) => x.type === 'Ready' && x.status === 'True')) ready++;
  });
  return ready;
}

/**
 * Puts Pods with a readiness probe on all workers by turns and lets the cluster run until all are
 * ready. Annotations script what their processes do.
 */
export function fill(c: Cluster, pods: number, annotations: Annotations = {}): void {
  const { workers } = c.config;
  for (let i = 0; i < pods; i++) {
    const body = podOf(i, workers[i % workers.length]!.name, annotations);
    c.command({ do: 'request', method: 'POST', path: PATH, body });
    if (i % BATCH === BATCH - 1) c.sim.runUntil(c.sim.now + SECOND / 10);
  }
  settle(c, pods);
}

function settle(c: Cluster, pods: number): void {
  for (let i = 0; i < 600; i++) {
    if (c.sim.faults[0]) throw c.sim.faults[0].error;
    if (readyPods(c) === pods) return;
    c.sim.runUntil(c.sim.now + SECOND);
  }
  throw new Error(`${readyPods(c)} of ${pods} Pods became ready`);
}
