import type { NodeInfo } from '../framework/NodeInfo.ts';
import type { PodInfo } from '../framework/PodInfo.ts';
import type { Selector } from '../../api/helpers/Selector.ts';
import type { PodVisitor } from '../framework/Snapshot.ts';

/** Pods with their nodes, by the value of one label. */
type PodsByValue = Map<string, Map<PodInfo, NodeInfo>>;

function insert(index: PodsByValue, value: string | undefined, p: PodInfo, n: NodeInfo): void {
  if (value === undefined) return;
  let pods = index.get(value);
  if (!pods) index.set(value, (pods = new Map()));
  pods.set(p, n);
}

/** Finds the Pods of a selector without scanning all. Derived; a key is indexed on first use. */
export class LabelIndex {
  readonly #byKey = new Map<string, PodsByValue>();
  readonly #nodes: () => Iterable<NodeInfo>;

  constructor(nodes: () => Iterable<NodeInfo>) {
    this.#nodes = nodes;
  }

  clear(): void {
    this.#byKey.clear();
  }

  add(p: PodInfo, n: NodeInfo): void {
    for (const [key, index] of this.#byKey) insert(index, p.labels[key], p, n);
  }

  remove(p: PodInfo): void {
    for (const [key, index] of this.#byKey) {
      const value = p.labels[key];
      if (value === undefined) continue;
      const pods = index.get(value);
      pods?.delete(p);
      if (pods?.size === 0) index.delete(value);
    }
  }

  /** Calls `visit` for matching Pods. Scans all Pods when the selector requires no value. */
  eachPod(selector: Selector, visit: PodVisitor): void {
    const check: PodVisitor = (p, n) => {
      if (selector.matches(p.labels)) visit(p, n);
    };
    const required = selector.requirements?.find((r) => r.op === 'in');
    if (!required) {
      this.#scan(check);
      return;
    }
    const index = this.#byKey.get(required.key) ?? this.#build(required.key);
    for (const value of new Set(required.values)) index.get(value)?.forEach((n, p) => check(p, n));
  }

  #scan(visit: PodVisitor): void {
    for (const n of this.#nodes()) for (const p of n.pods) visit(p, n);
  }

  #build(key: string): PodsByValue {
    const index: PodsByValue = new Map();
    this.#scan((p, n) => insert(index, p.labels[key], p, n));
    this.#byKey.set(key, index);
    return index;
  }
}
