import type { Labels } from '../../api/helpers/Requirement.ts';
import type { NodeInfo } from './NodeInfo.ts';

/** How many Pods there are by the value of a topology key. */
export class TopologyTally {
  readonly key: string;
  readonly values = new Map<string, number>();
  total = 0;

  constructor(key: string) {
    this.key = key;
  }

  /** Adds to the count at a node's value, if it has the key. Removes counts that reach 0. */
  add(labels: Labels, n: number): void {
    const value = labels[this.key];
    if (value === undefined || n === 0) return;
    const sum = (this.values.get(value) ?? 0) + n;
    if (sum === 0) this.values.delete(value);
    else this.values.set(value, sum);
    this.total += n;
  }

  clone(): TopologyTally {
    const c = new TopologyTally(this.key);
    for (const [value, n] of this.values) c.values.set(value, n);
    c.total = this.total;
    return c;
  }

  at(labels: Labels): number {
    const value = labels[this.key];
    return value === undefined ? 0 : (this.values.get(value) ?? 0);
  }
}

/** Counts of the Pods that match a selector. */
export interface SelectorTally {
  /** Matching Pods by value of a key; `live` leaves out those that are being deleted. */
  by(key: string, live: boolean): TopologyTally;
  /** Matching Pods on a node that are not being deleted. */
  liveOn(node: NodeInfo): number;
}
