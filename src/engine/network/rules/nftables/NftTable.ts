import type { NftChainSpec, NftElement, NftOp, NftRule, NftSetSpec } from './NftRule.ts';

/** A chain with its rules in order. */
export interface NftChain {
  readonly spec: NftChainSpec;
  readonly rules: readonly NftRule[];
}

/** A table as plain data, by name and `elementKey`. */
export interface NftData {
  readonly chains: Readonly<Record<string, NftChain>>;
  readonly sets: Readonly<Record<string, NftSetSpec>>;
  readonly elements: Readonly<Record<string, NftElement>>;
}

/** Returns the key of an element among those of all sets. */
export function elementKey(set: string, key: string): string {
  return `${set}\t${key}`;
}

function inOrder<T>(by: Readonly<Record<string, T>>): readonly T[] {
  return Object.keys(by)
    .sort()
    .map((key) => by[key]!);
}

/** Returns a table's chains, sets and elements, each sorted by name. */
export function contentsOf(t: NftData): {
  readonly chains: readonly NftChain[];
  readonly sets: readonly NftSetSpec[];
  readonly elements: readonly NftElement[];
} {
  return {
    chains: inOrder(t.chains),
    sets: inOrder(t.sets),
    elements: inOrder(t.elements),
  };
}

const NO_RULES: readonly NftRule[] = [];

/**
 * The table `kube-proxy` of one family in a node's kernel. Affinity sets are filled by packets
 * and are kept where connections are, not here. Models: the nf_tables of Linux.
 */
export class NftTable {
  readonly chains = new Map<string, NftChain>();
  readonly sets = new Map<string, NftSetSpec>();
  /** By set, then by key. */
  readonly elements = new Map<string, Map<string, NftElement>>();

  /** Returns the current state as plain data. */
  data(): NftData {
    const elements: Record<string, NftElement> = {};
    for (const [set, all] of this.elements) {
      for (const [key, e] of all) elements[elementKey(set, key)] = e;
    }
    return {
      chains: Object.fromEntries(this.chains),
      sets: Object.fromEntries(this.sets),
      elements,
    };
  }

  /** Carries out a transaction. */
  apply(ops: readonly NftOp[]): void {
    const added = new Map<string, NftRule[]>();
    for (const o of ops) {
      if (o.do === 'addRule') this.#append(o.rule, added);
      else this.#change(o);
    }
    for (const [name, rules] of added) this.#write(name, rules);
  }

  /** Rules are gathered by chain: they follow the flush of their chain. */
  #append(r: NftRule, added: Map<string, NftRule[]>): void {
    const rules = added.get(r.chain);
    if (rules) rules.push(r);
    else added.set(r.chain, [...(this.chains.get(r.chain)?.rules ?? NO_RULES), r]);
  }

  #write(name: string, rules: readonly NftRule[]): void {
    const c = this.chains.get(name);
    if (c && c.rules !== rules) this.chains.set(name, { spec: c.spec, rules });
  }

  #change(o: Exclude<NftOp, { do: 'addRule' }>): void {
    const { chains, sets, elements } = this;
    switch (o.do) {
      case 'addTable':
        return;
      case 'addChain': {
        const rules = chains.get(o.chain.name)?.rules ?? NO_RULES;
        chains.set(o.chain.name, { spec: o.chain, rules });
        return;
      }
      case 'flushChain':
        this.#write(o.name, NO_RULES);
        return;
      case 'deleteChain':
        chains.delete(o.name);
        return;
      case 'addSet':
        sets.set(o.set.name, o.set);
        return;
      case 'flushSet':
        elements.delete(o.name);
        return;
      case 'deleteSet':
        elements.delete(o.name);
        sets.delete(o.name);
        return;
      case 'addElement': {
        const all = elements.get(o.element.set);
        if (all) all.set(o.element.key, o.element);
        else elements.set(o.element.set, new Map([[o.element.key, o.element]]));
        return;
      }
      case 'deleteElement':
        elements.get(o.element.set)?.delete(o.element.key);
    }
  }
}
