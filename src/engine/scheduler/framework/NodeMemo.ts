import { equalJson } from '../../go/json/jsonValue.ts';
import type { NodeInfo } from './NodeInfo.ts';

/** Maximum number of inputs with a memo; the least recently used is evicted first. */
const MAX_MEMOS = 8;

/** One value for each node of a cache, valid until the node or its Pods change. Derived. */
export class NodeMemo<T> {
  readonly #generations: number[] = [];
  readonly #values: T[] = [];

  has(node: NodeInfo): boolean {
    return this.#generations[node.index] === node.generation;
  }

  /** Returns the stored value; requires `has`. */
  get(node: NodeInfo): T {
    return this.#values[node.index]!;
  }

  /** Stores and returns a value. */
  set(node: NodeInfo, value: T): T {
    // Arrays with gaps would become hash tables.
    while (this.#generations.length <= node.index) {
      this.#generations.push(0);
      this.#values.push(value);
    }
    this.#generations[node.index] = node.generation;
    return (this.#values[node.index] = value);
  }

  clear(): void {
    this.#generations.fill(0);
  }
}

/** The memos of one computation, by the `inputs` of its plugins. Derived. */
export class NodeMemos<T> {
  /** Most recently used first. */
  readonly #entries: { readonly inputs: unknown; readonly memo: NodeMemo<T> }[] = [];

  /** Returns the memo of deeply equal inputs, or an empty one. */
  for(inputs: unknown): NodeMemo<T> {
    const entries = this.#entries;
    const at = entries.findIndex((e) => equalJson(e.inputs, inputs));
    if (at > 0) entries.unshift(...entries.splice(at, 1));
    else if (at < 0) {
      const memo = entries.length < MAX_MEMOS ? new NodeMemo<T>() : entries.pop()!.memo;
      memo.clear();
      entries.unshift({ inputs, memo });
    }
    return entries[0]!.memo;
  }
}
