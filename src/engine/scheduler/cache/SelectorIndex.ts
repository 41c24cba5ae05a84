import type { Labels } from '../../api/helpers/Requirement.ts';
import type { NodeInfo } from '../framework/NodeInfo.ts';
import type { PodInfo } from '../framework/PodInfo.ts';
import type { Selector } from '../../api/helpers/Selector.ts';
import type { Snapshot } from '../framework/Snapshot.ts';
import type { SelectorTally } from '../framework/TopologyTally.ts';
import { TopologyTally } from '../framework/TopologyTally.ts';

/** Maximum number of cached selectors; the least recently used is evicted first. */
const MAX_TALLIES = 64;

class Tally implements SelectorTally {
  usedAt = 0;
  readonly #namespaces: readonly string[] | undefined;
  readonly #selector: Selector;
  readonly #snapshot: Snapshot;
  /** By the node's index. */
  readonly #onNode = new Map<number, number>();
  readonly #tallies: { readonly live: boolean; readonly tally: TopologyTally }[] = [];

  constructor(namespaces: readonly string[] | undefined, selector: Selector, snapshot: Snapshot) {
    this.#namespaces = namespaces;
    this.#selector = selector;
    this.#snapshot = snapshot;
    snapshot.eachPod(selector, (p, n) => {
      if (this.#inNamespaces(p)) this.#countOnNode(n, p, 1);
    });
  }

  #inNamespaces(p: PodInfo): boolean {
    return !this.#namespaces || this.#namespaces.includes(p.namespace);
  }

  #countOnNode(n: NodeInfo, p: PodInfo, sign: 1 | -1): void {
    if (p.terminating) return;
    const sum = this.liveOn(n) + sign;
    if (sum === 0) this.#onNode.delete(n.index);
    else this.#onNode.set(n.index, sum);
  }

  by(key: string, live: boolean): TopologyTally {
    const known = this.#tallies.find((t) => t.live === live && t.tally.key === key);
    if (known) return known.tally;
    const tally = new TopologyTally(key);
    this.#tallies.push({ live, tally });
    this.#snapshot.eachPod(this.#selector, (p, n) => {
      if (this.#inNamespaces(p) && !(live && p.terminating)) tally.add(n.labels, 1);
    });
    return tally;
  }

  liveOn(node: NodeInfo): number {
    return this.#onNode.get(node.index) ?? 0;
  }

  count(n: NodeInfo, labels: Labels, p: PodInfo, sign: 1 | -1): void {
    if (!this.#inNamespaces(p) || !this.#selector.matches(p.labels)) return;
    this.#countOnNode(n, p, sign);
    for (const { live, tally } of this.#tallies) {
      if (!(live && p.terminating)) tally.add(labels, sign);
    }
  }
}

/**
 * Counts of the Pods that match each selector, updated incrementally, so that a cycle need not scan
 * all Pods. Derived; a selector is counted on first use.
 */
export class SelectorIndex {
  readonly #tallies = new Map<string, Tally>();
  readonly #snapshot: Snapshot;
  #clock = 0;

  constructor(snapshot: Snapshot) {
    this.#snapshot = snapshot;
  }

  clear(): void {
    this.#tallies.clear();
  }

  tally(namespaces: readonly string[] | undefined, selector: Selector): SelectorTally {
    const key = `${namespaces?.join(',') ?? '*'} ${selector.signature}`;
    let t = this.#tallies.get(key);
    if (!t) {
      if (this.#tallies.size >= MAX_TALLIES) this.#dropOldest();
      t = new Tally(namespaces, selector, this.#snapshot);
      this.#tallies.set(key, t);
    }
    t.usedAt = ++this.#clock;
    return t;
  }

  #dropOldest(): void {
    let oldest: string | undefined;
    let least = Infinity;
    for (const [key, t] of this.#tallies) {
      if (t.usedAt >= least) continue;
      least = t.usedAt;
      oldest = key;
    }
    if (oldest !== undefined) this.#tallies.delete(oldest);
  }

  /** Counts a Pod that was added to or removed from a node with these labels. */
  count(n: NodeInfo, labels: Labels, p: PodInfo, sign: 1 | -1): void {
    for (const t of this.#tallies.values()) t.count(n, labels, p, sign);
  }
}
