import { describe, expect, it } from 'vitest';
import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import { whyOf } from '../../../engine/scheduler/why/SchedulerWhy.ts';
import { SchedulerCluster } from '../SchedulerCluster.ts';
import { RandomObjects } from './randomCase.ts';

const MERGE = { 'content-type': 'application/merge-patch+json' };
const NODES = '/api/v1/nodes';
/** No controller here removes the taint that admission adds to a new node. */
const NOT_READY = { key: 'node.kubernetes.io/not-ready', operator: 'Exists' } as const;

/** A cluster to which anything may happen, and an oracle that tries every waiting Pod anew. */
class ChangingCluster {
  readonly #cluster = new SchedulerCluster();
  readonly #random: RandomObjects;
  readonly #nodes: string[] = [];
  #pods = 0;

  constructor(seed: number) {
    this.#random = new RandomObjects(seed, false);
    const spaces = this.#random.namespaces();
    this.#cluster.ask('PATCH', '/api/v1/namespaces/default', spaces[0]!, MERGE);
    this.#cluster.ask('POST', '/api/v1/namespaces', spaces[1]!);
    const account = { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'default' } };
    this.#cluster.ask('POST', '/api/v1/namespaces/team-a/serviceaccounts', account);
    for (let i = 0; i < 4; i++) this.#addNode();
    for (let i = 0; i < 14; i++) this.#addPod();
  }

  #addNode(): void {
    const node = this.#random.node(this.#nodes.length);
    this.#nodes.push(node.metadata?.name ?? '');
    this.#cluster.ask('POST', NODES, node);
  }

  #addPod(): void {
    const pod = this.#random.pod(this.#pods++);
    const tolerations = [...(pod.spec?.tolerations ?? []), NOT_READY];
    const body = { ...pod, spec: { ...pod.spec, tolerations } };
    this.#cluster.ask('POST', `/api/v1/namespaces/${pod.metadata?.namespace}/pods`, body);
  }

  #patchNode(patch: object, part = ''): void {
    this.#cluster.ask(
      'PATCH',
      `${NODES}/${this.#random.pick(...this.#nodes)}${part}`,
      patch,
      MERGE,
    );
  }

  get #all(): readonly Pod[] {
    return (this.#cluster.ask('GET', '/api/v1/pods', {}) as { items: readonly Pod[] }).items;
  }

  #change(pod: Pod, method: 'PATCH' | 'DELETE', body: object): void {
    const { namespace, name } = pod.metadata ?? {};
    const path = `/api/v1/namespaces/${namespace}/pods/${name}`;
    this.#cluster.ask(method, path, body, method === 'PATCH' ? MERGE : undefined);
  }

  /** Makes one change that may make a Pod schedulable, and returns its name. */
  step(): string {
    const r = this.#random;
    const like = r.node(0) as KubeObject & { spec: object; status: { allocatable: object } };
    const pod = r.pick(...this.#all);
    const waiting = r.pick(...this.#all.filter((p) => !p.spec?.nodeName));
    const does: Readonly<Record<string, () => void>> = {
      'add a node': () => this.#addNode(),
      'label a node': () =>
        this.#patchNode({ metadata: { labels: { disk: r.pick('ssd', 'hdd'), gen: '8' } } }),
      'move a node': () =>
        this.#patchNode({
          metadata: { labels: { 'topology.kubernetes.io/zone': r.pick('z0', 'z1') } },
        }),
      'take the taints away': () =>
        this.#patchNode({ spec: { taints: null, unschedulable: null } }),
      'taint a node': () => this.#patchNode({ spec: like.spec }),
      'resize a node': () =>
        this.#patchNode({ status: { allocatable: like.status.allocatable } }, '/status'),
      'delete a Pod': () => this.#change(pod, 'DELETE', { gracePeriodSeconds: 0 }),
      'label a Pod': () =>
        this.#change(pod, 'PATCH', { metadata: { labels: { app: r.pick('app-0', 'app-1') } } }),
      'tolerate more': () => {
        if (!waiting) return;
        const more = r.pick('gpu', 'dedicated');
        const own = waiting.spec?.tolerations ?? [];
        const tolerations = [...own, { key: more, operator: 'Exists' }];
        this.#change(waiting, 'PATCH', { spec: { tolerations } });
      },
      'add a Pod': () => this.#addPod(),
    };
    const name = r.pick(...Object.keys(does));
    does[name]!();
    return name;
  }

  /** Runs until nothing waits but unschedulable Pods. */
  settle(): void {
    const places = () =>
      whyOf(this.#cluster.scheduler)
        .waiting()
        .map((w) => w.place);
    for (let i = 0; i < 60; i++) {
      this.#cluster.run(2);
      if (places().every((p) => p === 'unschedulablePods')) return;
    }
    throw new Error('Pods did not come to rest');
  }

  /** Pods that wait although a node would take them now. */
  forgotten(): readonly string[] {
    const why = whyOf(this.#cluster.scheduler);
    return this.#all
      .filter((p) => !p.spec?.nodeName && why.explain(p)!.feasible.length > 0)
      .map((p) => p.metadata?.name ?? '');
  }
}

describe('queueing hints against an oracle that tries every Pod anew', () => {
  it('[SQ7] whatever changes, no Pod is left waiting that a node would take', () => {
    for (let seed = 0; seed < 6; seed++) {
      const cluster = new ChangingCluster(seed);
      cluster.settle();
      const steps: string[] = [];
      for (let i = 0; i < 12; i++) {
        steps.push(cluster.step());
        cluster.settle();
        expect(cluster.forgotten(), `seed ${seed}: ${steps.join(', ')}`).toEqual([]);
      }
    }
  });
});
