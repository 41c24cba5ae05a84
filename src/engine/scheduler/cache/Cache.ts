import { equalJson } from '../../go/json/jsonValue.ts';
import type { Node } from '../../api/core/node/fields.ts';
import type { Labels } from '../../api/helpers/Requirement.ts';
import type { ImageState } from '../framework/NodeInfo.ts';
import { NodeInfo } from '../framework/NodeInfo.ts';
import type { PodInfo } from '../framework/PodInfo.ts';
import type { Selector } from '../../api/helpers/Selector.ts';
import type { AffinityGroup, PodVisitor, Snapshot } from '../framework/Snapshot.ts';
import type { SelectorTally } from '../framework/TopologyTally.ts';
import { TopologyTally } from '../framework/TopologyTally.ts';
import { AffinityIndex } from './AffinityIndex.ts';
import { LabelIndex } from './LabelIndex.ts';
import type { ZoneStore } from './NodeTree.ts';
import { NodeTree, zoneKey } from './NodeTree.ts';
import { SelectorIndex } from './SelectorIndex.ts';

/** Sizes of images as the first node reported them; outlives the cache. */
export interface ImageSizes {
  get(name: string): number | undefined;
  set(name: string, bytes: number): void;
  delete(name: string): unknown;
}

/**
 * Nodes with the Pods on them, changed one Pod and one node at a time. A cycle runs within one
 * step, so the cache is its own snapshot. Pods of nodes that are not known (yet) are kept aside.
 * Derived: rebuilt from the Scheduler's state.
 * Models: pkg/scheduler/backend/cache
 */
export class Cache implements Snapshot {
  softlyTainted = 0;
  readonly #nodes = new Map<string, NodeInfo>();
  readonly #orphans = new Map<string, PodInfo[]>();
  readonly #tree: NodeTree;
  readonly #affinity = new AffinityIndex();
  readonly #labels = new LabelIndex(() => this.#nodes.values());
  readonly #selectors: SelectorIndex = new SelectorIndex(this);
  readonly #domains = new Map<string, TopologyTally>();
  readonly #claims = new Map<string, number>();
  readonly #images = new Map<string, { readonly size: number; nodes: number }>();
  readonly #sizes: ImageSizes;
  /** Of a fork: its origin, and the names of the nodes that it no longer shares with it. */
  #forked: { readonly from: Cache; readonly owned: Set<string> } | undefined;
  #nextIndex = 0;
  #list: readonly NodeInfo[] | undefined;

  /** `sizes` and `zones` outlive the cache, because they depend on insertion order. */
  constructor(sizes: ImageSizes, zones: ZoneStore) {
    this.#sizes = sizes;
    this.#tree = new NodeTree(zones);
  }

  /**
   * Returns a copy for experiments. It is cheap: nodes are copied on write, and counts are
   * recomputed on demand. It is valid until this cache changes.
   */
  fork(): Cache {
    const sizes = new Map([...this.#images].map(([name, i]) => [name, i.size]));
    const c = new Cache(sizes, this.#tree.copyZones());
    c.#forked = { from: this, owned: new Set() };
    c.softlyTainted = this.softlyTainted;
    c.#nextIndex = this.#nextIndex;
    c.#list = this.nodes;
    c.#affinity.copyFrom(this.#affinity);
    this.#nodes.forEach((n, name) => c.#nodes.set(name, n));
    for (const [name, pods] of this.#orphans) c.#orphans.set(name, [...pods]);
    for (const [key, n] of this.#claims) c.#claims.set(key, n);
    for (const [name, i] of this.#images) c.#images.set(name, { ...i });
    return c;
  }

  /** Returns a node for modification; a fork copies it first. */
  #own(name: string): NodeInfo | undefined {
    const n = this.#nodes.get(name);
    if (!n || !this.#forked || this.#forked.owned.has(name)) return n;
    const own = n.clone();
    this.#forked.owned.add(name);
    this.#nodes.set(name, own);
    this.#list = this.#list?.with(this.#list.indexOf(n), own);
    return own;
  }

  get nodes(): readonly NodeInfo[] {
    this.#list ??= this.#tree.list().map((name) => this.#nodes.get(name)!);
    return this.#list;
  }

  get affinityGroups(): Iterable<AffinityGroup> {
    return this.#affinity.groups;
  }

  eachPod(selector: Selector, visit: PodVisitor): void {
    if (!this.#forked) {
      this.#labels.eachPod(selector, visit);
      return;
    }
    const { from, owned } = this.#forked;
    from.eachPod(selector, (p, n) => {
      if (!owned.has(n.name)) visit(p, n);
    });
    for (const name of owned) {
      const n = this.#nodes.get(name);
      if (n) for (const p of n.pods) if (selector.matches(p.labels)) visit(p, n);
    }
  }

  tally(namespaces: readonly string[] | undefined, selector: Selector): SelectorTally {
    return this.#selectors.tally(namespaces, selector);
  }

  domains(key: string): TopologyTally {
    let t = this.#domains.get(key);
    if (t) return t;
    t = new TopologyTally(key);
    this.#domains.set(key, t);
    for (const n of this.#nodes.values()) t.add(n.labels, 1);
    return t;
  }

  node(name: string): NodeInfo | undefined {
    return this.#nodes.get(name);
  }

  image(name: string): ImageState | undefined {
    return this.#images.get(name);
  }

  claimInUse(key: string): boolean {
    return this.#claims.has(key);
  }

  clear(): void {
    this.#nodes.clear();
    this.#orphans.clear();
    this.#affinity.clear();
    this.#labels.clear();
    this.#selectors.clear();
    this.#domains.clear();
    this.#claims.clear();
    this.#images.clear();
    this.softlyTainted = 0;
    this.#nextIndex = 0;
    this.#list = undefined;
  }

  /** Fills an empty cache with nodes. Those that the zones already list keep their place. */
  fill(nodes: readonly Node[]): void {
    const listed = new Set(this.#tree.list());
    this.#tree.add(nodes.filter((n) => !listed.has(n.metadata?.name ?? '')));
    for (const node of nodes) this.#addNode(node);
  }

  #addNode(node: Node): void {
    const n = new NodeInfo(node, this.#nextIndex++);
    this.#forked?.owned.add(n.name);
    this.#nodes.set(n.name, n);
    this.#list = undefined;
    this.#countDomains(n.labels, 1);
    this.softlyTainted += Number(hasSoftTaint(node));
    this.#setImages(n, undefined);
    const waiting = this.#orphans.get(n.name) ?? [];
    this.#orphans.delete(n.name);
    for (const p of waiting) this.#put(n, p);
  }

  /** Adds or updates a node. */
  setNode(node: Node): void {
    const name = node.metadata?.name ?? '';
    const had = this.#own(name);
    if (!had) {
      this.#tree.add([node]);
      this.#addNode(node);
      return;
    }
    const before = had.node;
    const labels = had.labels;
    had.setNode(node);
    this.softlyTainted += Number(hasSoftTaint(node)) - Number(hasSoftTaint(before));
    if (labels !== had.labels && !equalJson(labels, had.labels)) this.#relabel(had, labels);
    if (zoneKey(before) !== zoneKey(node)) {
      this.#tree.remove(zoneKey(before), name);
      this.#tree.add([node]);
      this.#list = undefined;
    }
    if (before.status?.images !== node.status?.images) this.#setImages(had, before);
  }

  removeNode(name: string): void {
    const n = this.#own(name);
    if (!n) return;
    const left = [...n.pods];
    for (const p of left) this.#take(n, p);
    if (left.length > 0) this.#orphans.set(name, left);
    this.softlyTainted -= Number(hasSoftTaint(n.node));
    this.#dropImages(n.node);
    this.#countDomains(n.labels, -1);
    this.#tree.remove(zoneKey(n.node), name);
    this.#nodes.delete(name);
    this.#list = undefined;
  }

  addPod(p: PodInfo, node: string): void {
    const n = this.#own(node);
    if (n) this.#put(n, p);
    else {
      const waiting = this.#orphans.get(node);
      if (waiting) waiting.push(p);
      else this.#orphans.set(node, [p]);
    }
  }

  /** Removes a Pod; returns the Pod that moved into its place, if any. */
  removePod(p: PodInfo, node: string): PodInfo | undefined {
    const n = this.#own(node);
    if (n) return this.#take(n, p);
    const waiting = this.#orphans.get(node)?.filter((x) => x.uid !== p.uid) ?? [];
    if (waiting.length > 0) this.#orphans.set(node, waiting);
    else this.#orphans.delete(node);
    return undefined;
  }

  #count(n: NodeInfo, labels: Labels, p: PodInfo, sign: 1 | -1): void {
    this.#affinity.count(labels, p, sign);
    this.#selectors.count(n, labels, p, sign);
  }

  #countDomains(labels: Labels, sign: 1 | -1): void {
    for (const t of this.#domains.values()) t.add(labels, sign);
  }

  /** Moves a node's Pods to other topology domains after its labels changed. */
  #relabel(n: NodeInfo, before: Labels): void {
    for (const p of n.pods) {
      this.#count(n, before, p, -1);
      this.#count(n, n.labels, p, 1);
    }
    this.#countDomains(before, -1);
    this.#countDomains(n.labels, 1);
  }

  #put(n: NodeInfo, p: PodInfo): void {
    n.addPod(p);
    this.#labels.add(p, n);
    this.#count(n, n.labels, p, 1);
    for (const c of p.claims) this.#claims.set(c, (this.#claims.get(c) ?? 0) + 1);
  }

  #take(n: NodeInfo, p: PodInfo): PodInfo | undefined {
    const taken = n.removePod(p);
    if (!taken) return undefined;
    this.#count(n, n.labels, taken.gone, -1);
    this.#labels.remove(taken.gone);
    for (const c of taken.gone.claims) {
      const left = (this.#claims.get(c) ?? 0) - 1;
      if (left > 0) this.#claims.set(c, left);
      else this.#claims.delete(c);
    }
    return taken.moved;
  }

  #setImages(n: NodeInfo, before: Node | undefined): void {
    if (before) this.#dropImages(before);
    const own = new Map<string, ImageState>();
    for (const { name, size } of imagesOf(n.node)) {
      if (own.has(name)) continue;
      let image = this.#images.get(name);
      if (!image) {
        const known = this.#sizes.get(name);
        if (known === undefined) this.#sizes.set(name, size);
        image = { size: known ?? size, nodes: 0 };
        this.#images.set(name, image);
      }
      image.nodes++;
      own.set(name, image);
    }
    n.images = own;
  }

  #dropImages(node: Node): void {
    for (const name of new Set(imagesOf(node).map((i) => i.name))) {
      const image = this.#images.get(name);
      if (!image || --image.nodes > 0) continue;
      this.#images.delete(name);
      this.#sizes.delete(name);
    }
  }
}

function hasSoftTaint(node: Node): boolean {
  return node.spec?.taints?.some((t) => t.effect === 'PreferNoSchedule') ?? false;
}

function imagesOf(node: Node): readonly { readonly name: string; readonly size: number }[] {
  return (node.status?.images ?? []).flatMap((i) =>
    (i.names ?? []).map((name) => ({ name, size: i.sizeBytes ?? 0 })),
  );
}
