import type { Netfilter } from '../../../engine/network/netfilter/Netfilter.ts';
import { nftablesNetfilter } from '../../../engine/network/netfilter/NftablesNetfilter.ts';
import type { IPFamily } from '../../../engine/network/rules/model/ipFamily.ts';
import type { ProxyConfig } from '../../../engine/network/rules/model/ProxyConfig.ts';
import type {
  ProxiedPort,
  ProxyTracker,
} from '../../../engine/network/rules/model/ProxyTracker.ts';
import { NftablesProxier } from '../../../engine/network/rules/nftables/NftablesProxier.ts';
import { listTable } from '../../../engine/network/rules/nftables/nftList.ts';
import type { NftOp, NftRule } from '../../../engine/network/rules/nftables/NftRule.ts';
import { nftData, nftLookup, nftOwn } from '../../../engine/network/rules/nftables/NftData.ts';
import type { NftData } from '../../../engine/network/rules/nftables/NftTable.ts';
import { contentsOf } from '../../../engine/network/rules/nftables/NftTable.ts';
import { transactionText } from '../../../engine/network/rules/nftables/nftText.ts';

/** Time between two syncs of a recording: longer than a stale chain is kept. */
const STEP_MICROS = 2_000_000;

function sorted<T>(all: readonly T[], name: (x: T) => string): readonly T[] {
  return [...all].sort((x, y) => (name(x) < name(y) ? -1 : name(x) > name(y) ? 1 : 0));
}

/** The whole table as "add" lines. */
export function stateText(t: NftData, f: IPFamily): string {
  const { chains, sets, elements } = contentsOf(t);
  const rules: readonly NftRule[] = chains.flatMap((c) => c.rules);
  const ops: NftOp[] = [
    { do: 'addTable' },
    ...chains.map((c): NftOp => ({ do: 'addChain', chain: c.spec })),
    ...sorted(sets, (s) => (s.map ? 1 : 0) + s.name).map((set): NftOp => ({ do: 'addSet', set })),
    ...rules.map((rule): NftOp => ({ do: 'addRule', rule })),
    ...elements.map((element): NftOp => ({ do: 'addElement', element })),
  ];
  return transactionText(ops, f);
}

function countsOf(t: NftData): Record<string, number> {
  const { chains, sets, elements } = contentsOf(t);
  const counts: Record<string, number> = {};
  const add = (key: string, n: number): void => {
    counts[key] = (counts[key] ?? 0) + n;
  };
  counts['tables'] = 1;
  for (const key of ['chains', 'rules', 'sets', 'maps']) counts[key] = 0;
  for (const c of chains) {
    add('chains', 1);
    add('rules', c.rules.length);
    const group = /^(service|local|external|firewall|endpoint)-.*\//.exec(c.spec.name)?.[1];
    if (!group) continue;
    add(`chains.${group}-*`, 1);
    if (c.rules.length > 0) add(`rules.${group}-*`, c.rules.length);
  }
  for (const s of sets) add(s.map ? 'maps' : 'sets', 1);
  for (const e of elements) {
    add('elements', 1);
    add(`elements.${e.set}`, 1);
  }
  return counts;
}

/** The nftables proxier of one family, as the recording drove it: one sync per step. */
export class ReplayNftables {
  readonly #proxier: NftablesProxier;
  readonly #config: ProxyConfig;
  readonly #family: IPFamily;
  #ports: readonly ProxiedPort[] = [];
  #now = 0;

  constructor(config: ProxyConfig, family: IPFamily) {
    this.#proxier = new NftablesProxier(config, family);
    this.#config = config;
    this.#family = family;
  }

  /** Uses the same rules as a running cluster's kernels, unless the last sync was refused. */
  get netfilter(): Netfilter {
    const given = [this.#ports, this.#config, this.#family] as const;
    const lookup = this.#proxier.state.needsFull
      ? nftLookup(this.#proxier.table.data())
      : nftLookup(nftData(...given), nftOwn(...given));
    return nftablesNetfilter(lookup, this.#family);
  }

  /** Runs one sync and returns the state in the recording's format. */
  sync(tracker: ProxyTracker, fails: boolean, forced: boolean): Record<string, unknown> {
    this.#now += STEP_MICROS;
    this.#ports = tracker.ports();
    const made = this.#proxier.sync(tracker, this.#now, fails, forced);
    const table = this.#proxier.table.data();
    const texts = made.transactions.map((t) => transactionText(t, this.#family));
    const lines = texts.map((t) => t.trimEnd().split('\n').length);
    return {
      fullSync: made.full,
      transactions: texts.map((t) => (t === '' ? '\n' : t)),
      state: stateText(table, this.#family),
      list: listTable(table, this.#family),
      counts: {
        ...countsOf(table),
        'written.bytes': texts.reduce((n, t) => n + t.length, 0),
        'written.lines': lines.reduce((n, l) => n + l, 0),
      },
    };
  }
}
