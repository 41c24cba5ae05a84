import type { Node } from '../../../engine/api/core/node/fields.ts';
import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import { findNodes } from '../../../engine/scheduler/findNodes.ts';
import type { PodInfo } from '../../../engine/scheduler/framework/PodInfo.ts';
import { rateNodes } from '../../../engine/scheduler/rateNodes.ts';
import { SchedulerWorld } from '../golden/schedulerWorld.ts';
import { PLAIN_FILTERS } from './filters.ts';
import type { PlainCluster, Standing } from './PlainCluster.ts';
import type { RandomCase } from './randomCase.ts';
import { plainTotals } from './scores.ts';

/** A path's decision, by node name: the rejecting plugin, or the score. */
export interface PathDecision {
  readonly refused: Readonly<Record<string, string>>;
  readonly totals: Readonly<Record<string, number>>;
}

function byName(nodes: readonly string[], of: readonly (string | number)[]): never {
  const pairs = nodes.map((n, i) => [n, of[i]] as const);
  return Object.fromEntries(pairs.toSorted(([a], [b]) => (a < b ? -1 : 1))) as never;
}

/**
 * A cluster on which the scheduler's own path and the plain one decide side by side: the plain one
 * evaluates every rule for every node and keeps no count between two Pods.
 */
export class BothPaths {
  readonly #world: SchedulerWorld;
  readonly #nodes: readonly Node[];
  readonly #spaces: ReadonlyMap<string, Readonly<Record<string, string>>>;
  readonly #standing: Standing[] = [];

  constructor({ nodes, namespaces, pods }: RandomCase) {
    const expected = { nodes: [], snapshotOrder: [], results: [] };
    this.#world = new SchedulerWorld({ objects: [...nodes, ...namespaces], pods, expected });
    this.#nodes = nodes as readonly Node[];
    this.#spaces = new Map(
      namespaces.map((n) => [n.metadata?.name ?? '', n.metadata?.labels ?? {}]),
    );
  }

  get pods(): readonly PodInfo[] {
    return this.#world.pods;
  }

  get standing(): readonly Standing[] {
    return this.#standing;
  }

  get #cluster(): PlainCluster {
    const namespace = (name: string) => this.#spaces.get(name) ?? {};
    return { nodes: this.#nodes, standing: this.#standing, namespace };
  }

  /** Decides by the scheduler's indices and counts; returns a getter for the decision. */
  fast(pod: PodInfo): () => PathDecision {
    const { framework: f, cache } = this.#world;
    const cycle = f.newCycle();
    const { feasible, diagnosis } = findNodes(f, cycle, pod);
    const total = feasible.length > 0 ? rateNodes(f, cycle, pod, feasible).total : [];
    return () => {
      const names = feasible.map((n) => n.name);
      const refused = cache.nodes.filter((n) => !names.includes(n.name)).map((n) => n.name);
      const by = refused.map((n) => diagnosis.statusOf(n).plugin);
      return { refused: byName(refused, by), totals: byName(names, total) };
    };
  }

  /** Decides rule by rule over all objects. */
  plain({ pod }: { readonly pod: Pod }): PathDecision {
    const c = this.#cluster;
    const feasible: Node[] = [];
    const refused: Record<string, string> = {};
    for (const n of c.nodes) {
      const by = PLAIN_FILTERS.find(([, refuses]) => refuses(c, pod, n));
      if (by) refused[n.metadata?.name ?? ''] = by[0];
      else feasible.push(n);
    }
    const names = feasible.map((n) => n.metadata?.name ?? '');
    const totals = feasible.length > 0 ? plainTotals(c, pod, feasible) : [];
    return { refused, totals: byName(names, totals) };
  }

  /** Puts a Pod on the best node, the first by name of equals. */
  place(pod: PodInfo, { totals }: PathDecision): void {
    const [best] = Object.entries(totals).toSorted(([, a], [, b]) => b - a);
    if (!best) return;
    this.#world.cache.addPod(pod, best[0]);
    const node = this.#nodes.find((n) => n.metadata?.name === best[0])!;
    this.#standing.push({ pod: pod.pod, node });
  }
}
