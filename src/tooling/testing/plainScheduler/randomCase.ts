import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import { Prng } from '../../../engine/sim/Prng.ts';

const ZONE = 'topology.kubernetes.io/zone';
const HOSTNAME = 'kubernetes.io/hostname';
const SPACES = ['default', 'team-a'];

/** Nodes and Pods of one seed. */
export interface RandomCase {
  readonly nodes: readonly KubeObject[];
  readonly namespaces: readonly KubeObject[];
  readonly pods: readonly Pod[];
}

/** Generates random cluster objects that mix all features of the default profile. */
export class RandomObjects {
  readonly #r: Prng;
  readonly #byNamespace: number;

  /** `byNamespace`: terms between Pods may choose namespaces by label. */
  constructor(seed: number, byNamespace = true) {
    this.#r = new Prng(seed);
    this.#byNamespace = byNamespace ? 20 : 0;
  }

  pick<T>(...of: readonly T[]): T {
    return of[this.#r.int(of.length)]!;
  }

  /** Returns true with a probability of `percent`. */
  often(percent: number): boolean {
    return this.#r.chance(percent, 100);
  }

  /** Some fields or none. */
  #maybe<T extends object>(percent: number, make: () => T): T | object {
    return this.often(percent) ? make() : {};
  }

  node(i: number): KubeObject {
    const name = `node-${String(i).padStart(3, '0')}`;
    const taint = {
      key: this.pick('dedicated', 'gpu'),
      effect: this.pick('NoSchedule', 'PreferNoSchedule', 'NoExecute'),
    };
    const allocatable = {
      cpu: this.pick('1', '2', '3920m', '8'),
      memory: this.pick('2Gi', '4Gi', '7500Mi', '16Gi'),
      pods: this.pick('4', '8', '30'),
      ...this.#maybe(20, () => ({ 'example.com/gpu': '2' })),
    };
    const images = [0, 1, 2].filter(() => this.often(30));
    return {
      apiVersion: 'v1',
      kind: 'Node',
      metadata: {
        name,
        labels: {
          [HOSTNAME]: name,
          ...this.#maybe(95, () => ({ [ZONE]: `z${this.#r.int(3)}` })),
          ...this.#maybe(60, () => ({ disk: this.pick('ssd', 'hdd') })),
          ...this.#maybe(40, () => ({ gen: String(this.#r.int(9)) })),
        },
      },
      spec: {
        ...this.#maybe(20, () => ({ taints: [taint] })),
        ...this.#maybe(5, () => ({ unschedulable: true })),
      },
      status: {
        allocatable,
        capacity: allocatable,
        images: images.map((n) => ({
          names: [`app-${n}:1`],
          sizeBytes: (n + 1) * 300 * 1024 * 1024,
        })),
      },
    } as KubeObject;
  }

  #term(): object {
    return {
      topologyKey: this.pick(ZONE, HOSTNAME),
      labelSelector: { matchLabels: { app: `app-${this.#r.int(3)}` } },
      ...this.#maybe(this.#byNamespace, () => ({
        namespaceSelector: { matchLabels: { tier: 'x' } },
      })),
    };
  }

  #side(required: number): object {
    const weighted = () => ({ weight: 1 + this.#r.int(100), podAffinityTerm: this.#term() });
    return {
      ...this.#maybe(required, () => ({
        requiredDuringSchedulingIgnoredDuringExecution: [this.#term()],
      })),
      ...this.#maybe(50, () => ({
        preferredDuringSchedulingIgnoredDuringExecution: [weighted(), weighted()],
      })),
    };
  }

  #nodeAffinity(): object {
    const term = () => ({
      matchExpressions: [
        this.pick(
          { key: 'disk', operator: 'In', values: ['ssd'] },
          { key: 'disk', operator: 'NotIn', values: ['hdd'] },
          { key: 'gen', operator: 'Gt', values: ['4'] },
          { key: ZONE, operator: 'Exists' },
        ),
      ],
    });
    return {
      ...this.#maybe(40, () => ({
        requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [term(), term()] },
      })),
      preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 30, preference: term() }],
    };
  }

  #spread(app: string): object {
    return {
      maxSkew: 1 + this.#r.int(2),
      topologyKey: this.pick(ZONE, ZONE, HOSTNAME),
      whenUnsatisfiable: this.pick('DoNotSchedule', 'ScheduleAnyway'),
      labelSelector: { matchLabels: { app } },
      ...this.#maybe(20, () => ({ nodeAffinityPolicy: 'Ignore' })),
      ...this.#maybe(20, () => ({ nodeTaintsPolicy: 'Honor' })),
      ...this.#maybe(15, () => ({ matchLabelKeys: ['rev'] })),
    };
  }

  #container(app: string): object {
    const requests = {
      ...this.#maybe(85, () => ({ cpu: `${50 + this.#r.int(900)}m` })),
      ...this.#maybe(85, () => ({ memory: `${50 + this.#r.int(1500)}Mi` })),
    };
    const gpu = this.#maybe(6, () => ({ 'example.com/gpu': '1' }));
    const port = { containerPort: 8080, hostPort: this.pick(8080, 9090) };
    return {
      name: 'c',
      image: `${app}:1`,
      resources: { requests: { ...requests, ...gpu }, limits: gpu },
      ...this.#maybe(12, () => ({ ports: [port] })),
    };
  }

  pod(i: number): Pod {
    const app = `app-${this.#r.int(3)}`;
    const init = { ...this.#container(app), name: 'i', ports: [] };
    const affinity = {
      ...this.#maybe(25, () => ({ podAffinity: this.#side(40) })),
      ...this.#maybe(25, () => ({ podAntiAffinity: this.#side(50) })),
      ...this.#maybe(25, () => ({ nodeAffinity: this.#nodeAffinity() })),
    };
    const toleration = { key: this.pick('dedicated', 'gpu'), operator: 'Exists' };
    return {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: {
        name: `pod-${i}`,
        namespace: this.pick(...SPACES),
        labels: { app, rev: String(this.#r.int(2)) },
      },
      spec: {
        containers: [this.#container(app)],
        affinity,
        ...this.#maybe(10, () => ({ initContainers: [init] })),
        ...this.#maybe(10, () => ({ nodeSelector: { disk: 'ssd' } })),
        ...this.#maybe(25, () => ({ tolerations: [toleration] })),
        ...this.#maybe(25, () => ({ topologySpreadConstraints: [this.#spread(app)] })),
      },
    } as unknown as Pod;
  }

  namespaces(): KubeObject[] {
    return SPACES.map((name) => ({
      apiVersion: 'v1',
      kind: 'Namespace',
      metadata: { name, labels: { tier: this.pick('x', 'y') } },
    }));
  }
}

/** The cluster of a seed. */
export function randomCase(seed: number, nodes: number, pods: number): RandomCase {
  const r = new RandomObjects(seed);
  const range = <T>(n: number, f: (i: number) => T) => Array.from({ length: n }, (_, i) => f(i));
  return {
    nodes: range(nodes, (i) => r.node(i)),
    namespaces: r.namespaces(),
    pods: range(pods, (i) => r.pod(i)),
  };
}
