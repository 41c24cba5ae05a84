import { pathToFileURL } from 'node:url';
import { workerMachine } from '../../engine/api/machines.ts';
import { Cluster } from '../../engine/Cluster.ts';
import { SECOND } from '../../engine/sim/time.ts';

/** The other simulator's adapter: `e2e/tools/bench/rival.js`, bundled. */
export const RIVAL = 'dist/bench/rival.js';

interface Rival {
  boot(nodes: number): Promise<{ bringUp(deployment: unknown): Promise<void>; close(): unknown }>;
}

const IMAGE = 'nginx:1.27';
const PATH = '/apis/apps/v1/namespaces/default/deployments';

function deployment(replicas: number) {
  const labels = { app: 'web' };
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'web', namespace: 'default' },
    spec: {
      replicas,
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: { containers: [{ name: 'web', image: IMAGE }] },
      },
    },
  };
}

function available(c: Cluster): number {
  const server = c.apiServers.find((s) => s.apiServer.ready)!;
  const kv = server.apiServer.state.cache.get('/registry/deployments/default/web');
  return (kv?.value as { status?: { availableReplicas?: number } })?.status?.availableReplicas ?? 0;
}

function booted(controlPlanes: number, nodes: number): Cluster {
  const images = [`docker.io/library/${IMAGE}`];
  const workers = Array.from({ length: nodes }, (_, i) => {
    return { ...workerMachine(i), cpu: '64', memory: '256Gi', images };
  });
  const c = new Cluster({ seed: 1, controlPlanes, workers });
  c.boot();
  return c;
}

function ours(c: Cluster, pods: number): void {
  c.command({ do: 'request', method: 'POST', path: PATH, body: deployment(pods) });
  for (let i = 0; i < 6000; i++) {
    c.sim.runUntil(c.sim.now + SECOND / 10);
    if (c.sim.faults[0]) throw c.sim.faults[0].error;
    if (available(c) >= pods) return;
  }
  throw new Error(`${available(c)} of ${pods} Pods became available`);
}

async function cpu(work: () => void | Promise<void>): Promise<number> {
  globalThis.gc?.();
  const start = process.cpuUsage();
  await work();
  const { user, system } = process.cpuUsage(start);
  return (user + system) / 1e6;
}

async function round(engine: string, nodes: number, pods: number): Promise<number> {
  if (engine !== 'webernetes') {
    const c = booted(engine === 'one' ? 1 : 3, nodes);
    return cpu(() => ours(c, pods));
  }
  const path = pathToFileURL(RIVAL).href;
  const rival = (await import(/* @vite-ignore */ path)) as Rival;
  const other = await rival.boot(nodes);
  const seconds = await cpu(() => other.bringUp(deployment(pods)));
  await other.close();
  return seconds;
}

/** Brings Pods up in a new cluster on each message, and reports the CPU time. */
export function bringUpRounds([engine = '', nodes, pods]: readonly string[]): void {
  process.on('message', () => {
    void round(engine, Number(nodes), Number(pods)).then((seconds) => process.send!(seconds));
  });
}
