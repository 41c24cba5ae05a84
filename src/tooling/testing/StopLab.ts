import type { Cluster } from '../../engine/Cluster.ts';
import type { RuntimeContainer } from '../../engine/runtime/RuntimePod.ts';
import { SECOND } from '../../engine/sim/time.ts';
import { bootedCluster } from './booted.ts';
import { post } from './networkWorld.ts';

const NAMESPACE = '/api/v1/namespaces/default';

/** A Pod whose first container is `main`. */
export interface LabPod {
  readonly image: string;
  readonly command?: readonly string[];
  readonly args?: readonly string[];
  readonly env?: readonly { readonly name: string; readonly value: string }[];
  /** They are mounted in its working directory, /srv. */
  readonly files?: Readonly<Record<string, string>>;
  readonly annotations?: Readonly<Record<string, string>>;
  readonly others?: readonly object[];
}

/** A cluster with one worker, for tests of how containers stop. Times are in seconds. */
export class StopLab {
  readonly cluster: Cluster;
  #pods = 0;

  constructor(seed = 1) {
    this.cluster = bootedCluster({ seed, controlPlanes: 1, workers: 1, addons: true });
  }

  /** The worker's runtime. */
  get runtime() {
    return this.cluster.runtimes[1]!.containerd;
  }

  /** Lets time pass. */
  wait(seconds: number): void {
    const { sim } = this.cluster;
    sim.runUntil(sim.now + Math.round(seconds * SECOND));
    if (sim.faults.length > 0) throw new Error(JSON.stringify(sim.faults));
  }

  /** Creates a Pod, and returns its name when `main` has started. */
  start({ files = {}, annotations, others = [], ...fields }: LabPod): string {
    const name = `pod-${++this.#pods}`;
    const volumeMounts = [{ name, mountPath: '/srv' }];
    const main = { name: 'main', workingDir: '/srv', volumeMounts, ...fields };
    post(this.cluster, `${NAMESPACE}/configmaps`, { metadata: { name }, data: files });
    post(this.cluster, `${NAMESPACE}/pods`, {
      metadata: { name, annotations },
      spec: { containers: [main, ...others], volumes: [{ name, configMap: { name } }] },
    });
    this.#until(`${name} starts`, () => this.container(name)?.startedAt);
    return name;
  }

  /** Deletes a Pod. */
  delete(pod: string, gracePeriodSeconds = 30): void {
    const path = `${NAMESPACE}/pods/${pod}`;
    this.cluster.kubectl.ask({ method: 'DELETE', path, body: { gracePeriodSeconds } });
  }

  /** Returns the newest container of a name. */
  container(pod: string, name = 'main'): RuntimeContainer | undefined {
    return this.#pod(pod)?.containers.find((c) => c.name === name);
  }

  /** Returns `main` when it has exited. */
  exited(pod: string): RuntimeContainer {
    this.#until(`${pod} exits`, () => this.container(pod)?.state === 'exited');
    return this.container(pod)!;
  }

  /** Returns a Pod's address. */
  ip(pod: string): string {
    return this.#pod(pod)!.sandboxes[0]!.ip;
  }

  /** Returns a container's log. */
  log(pod: string, name = 'main'): string {
    const lines = this.runtime.processes.logOf(this.container(pod, name)!.id);
    return lines.map(({ text }) => text).join('\n');
  }

  /** Starts curl on the worker. The returned function waits for its result. */
  curl(...words: readonly string[]) {
    const from = { at: 'node', name: 'worker-1' } as const;
    const root = this.cluster.command({ do: 'traffic', from, command: ['curl', ...words] });
    return () => this.#until('curl ends', () => this.cluster.traffic.result(root));
  }

  #until<T>(what: string, read: () => T | undefined): T {
    const { sim } = this.cluster;
    for (const end = sim.now + 180 * SECOND; sim.now < end; sim.step()) {
      const value = read();
      if (value) return value;
    }
    throw new Error(`timed out waiting until ${what}`);
  }

  #pod(name: string) {
    return this.runtime.state.pods.values().find(({ key }) => key === `default/${name}`);
  }
}
