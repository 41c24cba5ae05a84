import { groupedBy } from '../../sim/groupedBy.ts';
import type { Cache } from '../cache/Cache.ts';
import type { AffinityTerm } from '../framework/AffinityTerm.ts';
import { termMeans } from '../framework/AffinityTerm.ts';
import type { Listers } from '../framework/Listers.ts';
import type { NodeInfo } from '../framework/NodeInfo.ts';
import type { PodInfo } from '../framework/PodInfo.ts';

/** A Pod with its node. */
export interface Neighbor {
  readonly pod: PodInfo;
  readonly node: NodeInfo;
}

/** A Pod whose required anti-affinity matches the new Pod, with the index of that term. */
export interface Repeller extends Neighbor {
  readonly term: AffinityTerm;
  readonly at: number;
}

/** Groups Pods by the value that their node has for a label. */
function byDomain<T extends Neighbor>(all: readonly T[], key: string) {
  return groupedBy(all, ({ node }) => node.labels[key]);
}

/** Finds the Pods that affinity terms relate to a new Pod. Each search is made once for all nodes. */
export class Neighbors {
  readonly #cache: Cache;
  readonly #listers: Listers;
  readonly #pod: PodInfo;
  readonly #matches = new Map<AffinityTerm, ReadonlyMap<string | undefined, Neighbor[]>>();
  #repellers: ReadonlyMap<string, ReadonlyMap<string | undefined, Repeller[]>> | undefined;

  constructor(cache: Cache, listers: Listers, pod: PodInfo) {
    this.#cache = cache;
    this.#listers = listers;
    this.#pod = pod;
  }

  means(term: AffinityTerm, pod: PodInfo): boolean {
    return termMeans(term, pod, this.#listers.namespaceLabels(pod.namespace));
  }

  /** Returns the Pods of all namespaces that have the labels of a term. */
  labeled({ selector }: AffinityTerm): readonly Neighbor[] {
    const all: Neighbor[] = [];
    this.#cache.eachPod(selector, (pod, node) => void all.push({ pod, node }));
    // The order of the index depends on its history.
    return all.sort((a, b) => (a.pod.key < b.pod.key ? -1 : 1));
  }

  /** Returns the Pods in a node's domain that match one of the new Pod's terms. */
  matching(term: AffinityTerm, { labels }: NodeInfo): readonly Neighbor[] {
    const domain = labels[term.topologyKey];
    if (domain === undefined) return [];
    if (!this.#matches.has(term)) {
      const meant = this.labeled(term).filter(({ pod }) => this.means(term, pod));
      this.#matches.set(term, byDomain(meant, term.topologyKey));
    }
    return this.#matches.get(term)!.get(domain) ?? [];
  }

  /** Returns the Pods whose anti-affinity keeps the new Pod off a node. */
  repelling({ labels }: NodeInfo): readonly Repeller[] {
    return [...(this.#repellers ??= this.#findRepellers())].flatMap(([key, domains]) =>
      labels[key] === undefined ? [] : (domains.get(labels[key]) ?? []),
    );
  }

  #findRepellers() {
    const all: Repeller[] = [];
    for (const node of this.#cache.nodes)
      for (const pod of node.pods)
        pod.terms.requiredAntiAffinity.forEach((term, at) => {
          if (this.means(term, this.#pod)) all.push({ pod, node, term, at });
        });
    const byKey = groupedBy(all, ({ term }) => term.topologyKey);
    return new Map([...byKey].map(([key, some]) => [key, byDomain(some, key)]));
  }
}
