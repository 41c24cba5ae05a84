import { Claims } from '../model/Claims.ts';
import type { IPFamily } from '../model/ipFamily.ts';
import type { ProxyConfig } from '../model/ProxyConfig.ts';
import { localDetector, masqueradeMark } from '../model/ProxyConfig.ts';
import type { DueServices, ProxiedPort } from '../model/ProxyTracker.ts';
import { baseTable } from './baseTable.ts';
import { isAffinitySet, isNftServiceChain } from './nftNames.ts';
import type { NftElement, NftOp, NftRule, NftSetSpec, NftVerdict } from './NftRule.ts';
import { elementKey, NftTable } from './NftTable.ts';
import type { NftContext, NftServicePort } from './servicePort.ts';
import { nftServicePort } from './servicePort.ts';

/** One sync: the operations sent to the kernel, in order. */
export interface NftSync {
  readonly full: boolean;
  readonly transactions: readonly (readonly NftOp[])[];
}

/** Unused chains are deleted by the first sync at least a second later. */
const STALE_MICROS = 1_000_000;

function sameVerdict(x: NftVerdict | undefined, y: NftVerdict | undefined): boolean {
  if (x === y) return true;
  if (!x || !y) return false;
  return 'goto' in x ? 'goto' in y && x.goto === y.goto : 'drop' in y;
}

function byText<T>(items: Iterable<T>, text: (item: T) => string): T[] {
  return [...items].sort((x, y) => {
    const a = text(x);
    const b = text(y);
    return a < b ? -1 : a > b ? 1 : 0;
  });
}

/** The intermediate state of a sync. */
interface Work {
  readonly chains: Set<string>;
  readonly sets: Map<string, NftSetSpec>;
  readonly rules: NftRule[];
  /** Chains and sets that a Service had. */
  readonly left: Set<string>;
  /** Desired elements by set and key; undefined for one to delete. */
  readonly elements: Map<string, Map<string, NftElement | undefined>>;
}

function putElement(w: Work, set: string, key: string, element: NftElement | undefined): void {
  const all = w.elements.get(set);
  if (all) all.set(key, element);
  else w.elements.set(set, new Map([[key, element]]));
}

function putPort(w: Work, p: NftServicePort): void {
  for (const c of p.chains) w.chains.add(c);
  for (const s of p.sets) w.sets.set(s.name, s);
  w.rules.push(...p.rules);
}

/** Sets whose elements Services claim. */
const CLAIMED = [
  'cluster-ips',
  'firewall-ips',
  'hairpin-connections',
  'no-endpoint-nodeports',
  'no-endpoint-services',
  'service-ips',
  'service-nodeports',
];

/**
 * The nftables proxier of one family: tracks each Service's claims on the table and what was
 * written. A partial sync processes only changed Services; its transaction equals upstream's after
 * a scan of all.
 * Models: pkg/proxy/nftables/proxier.go
 */
export class NftablesProxier {
  readonly table = new NftTable();
  readonly state = {
    /** The ports of the last sync, by Service. */
    ports: new Map<string, readonly ProxiedPort[]>(),
    /** Emptied chains, and since when. */
    stale: new Map<string, number>(),
    /** Base chains have been renewed once. */
    renewed: false,
    needsFull: true,
  };
  readonly #config: ProxyConfig;
  readonly #family: IPFamily;
  readonly #context: NftContext;
  /** The Services that need each element; built from the ports for partial syncs. */
  #claims: Claims<NftElement> | undefined;

  constructor(config: ProxyConfig, family: IPFamily) {
    this.#config = config;
    this.#family = family;
    this.#context = {
      local: localDetector(config, family),
      masqueradeBits: masqueradeMark(config),
      nodeIP: config.nodeIPs[family] ?? '',
      nodeName: config.nodeName,
    };
  }

  /**
   * Runs one sync at `now` (µs). With `fails` the kernel rejects its first transaction; if that is
   * the one with the Services, the next sync is a full one.
   */
  sync(tracker: DueServices, now: number, fails = false, forced = false): NftSync {
    const asked = this.state.needsFull || forced || tracker.state.moved;
    const removal = this.#removeStale(now, fails);
    // A rejected removal causes an immediate full sync.
    const full = asked || (fails && removal.length > 0);
    const refused = fails && removal.length === 0;
    const setup = full ? baseTable(this.#config, this.#family, !this.state.renewed) : [];
    if (full) this.state.renewed = true;
    const work = this.#collect(tracker, full);
    tracker.taken();
    const flushed = this.#staleChains(work, full);
    const ops = [...setup, ...this.#transaction(work, flushed, full)];
    this.state.needsFull = refused;
    if (refused) {
      this.state.stale.clear();
    } else {
      this.table.apply(ops);
      for (const c of work.chains) this.state.stale.delete(c);
      for (const c of flushed) this.state.stale.set(c, now);
    }
    return { full: asked, transactions: removal.length > 0 ? [removal, ops] : [ops] };
  }

  /** Deletes chains that have been empty for long enough. */
  #removeStale(now: number, fails: boolean): readonly NftOp[] {
    const due: string[] = [];
    this.state.stale.forEach((since, c) => {
      if (since < now - STALE_MICROS) due.push(c);
    });
    const ops = due.map((name): NftOp => ({ do: 'deleteChain', name }));
    for (const c of due) this.state.stale.delete(c);
    if (!fails) this.table.apply(ops);
    return ops;
  }

  #collect(tracker: DueServices, full: boolean): Work {
    const work: Work = {
      chains: new Set(),
      sets: new Map(),
      rules: [],
      left: new Set(),
      elements: new Map(),
    };
    if (full) this.#takeAll(tracker, work);
    else this.#takeSome(tracker, work);
    return work;
  }

  /** Processes all Services; elements that none of them needs are stale. */
  #takeAll(tracker: DueServices, work: Work): void {
    for (const set of CLAIMED) {
      for (const key of this.table.elements.get(set)?.keys() ?? []) {
        putElement(work, set, key, undefined);
      }
    }
    this.#claims = undefined;
    this.state.ports.clear();
    const due: string[] = [];
    tracker.state.services.forEach((_, s) => void due.push(s));
    for (const s of due.sort()) {
      for (const p of this.#takeUp(s, tracker)) {
        for (const e of p.elements) putElement(work, e.set, e.key, e);
        putPort(work, p);
      }
    }
  }

  /** Processes the changed Services; others may still need the elements that these release. */
  #takeSome(tracker: DueServices, work: Work): void {
    const claims = (this.#claims ??= this.#allClaims());
    const touched: NftElement[] = [];
    tracker.state.changed.forEach((_, s) => {
      for (const p of this.#madeOf(s)) {
        for (const e of p.elements) claims.remove(elementKey(e.set, e.key), s);
        for (const c of p.chains) work.left.add(c);
        for (const x of p.sets) work.left.add(x.name);
        touched.push(...p.elements);
      }
      for (const p of this.#takeUp(s, tracker)) {
        for (const e of p.elements) claims.set(elementKey(e.set, e.key), s, e);
        putPort(work, p);
        touched.push(...p.elements);
      }
    });
    for (const { set, key } of touched) {
      putElement(work, set, key, claims.get(elementKey(set, key)));
    }
  }

  #allClaims(): Claims<NftElement> {
    const claims = new Claims<NftElement>();
    for (const s of this.state.ports.keys()) {
      for (const p of this.#madeOf(s)) {
        for (const e of p.elements) claims.set(elementKey(e.set, e.key), s, e);
      }
    }
    return claims;
  }

  /** Returns a Service's table entries at the last sync. */
  #madeOf(service: string): readonly NftServicePort[] {
    const ports = this.state.ports.get(service) ?? [];
    return ports.map(({ port, choice }) => nftServicePort(port, choice, this.#context));
  }

  /** Returns a Service's current table entries. */
  #takeUp(service: string, tracker: DueServices): readonly NftServicePort[] {
    const ports = tracker.portsOf(service);
    if (ports.length > 0) this.state.ports.set(service, ports);
    else this.state.ports.delete(service);
    return this.#madeOf(service);
  }

  /** Returns the unused chains, which are only flushed because an element may point to them. */
  #staleChains(work: Work, full: boolean): readonly string[] {
    const found = new Set<string>();
    const { chains } = this.table;
    const add = (c: string): void => {
      if (isNftServiceChain(c) && !work.chains.has(c) && chains.has(c)) found.add(c);
    };
    if (full) chains.forEach((_, c) => add(c));
    else for (const c of work.left) if (!isAffinitySet(c)) add(c);
    this.state.stale.forEach((_, c) => add(c));
    return [...found].sort();
  }

  #staleSets(work: Work, full: boolean): readonly string[] {
    const { sets } = this.table;
    const isStale = (s: string): boolean => isAffinitySet(s) && !work.sets.has(s) && sets.has(s);
    return [...(full ? sets.keys() : work.left)].filter(isStale).sort();
  }

  /** Returns a sync's operations after the fixed part, in the order of the recordings. */
  #transaction(work: Work, flushed: readonly string[], full: boolean): readonly NftOp[] {
    const chains = [...work.chains].sort().flatMap((name): NftOp[] => [
      { do: 'addChain', chain: { name } },
      { do: 'flushChain', name },
    ]);
    const sets = byText(work.sets.values(), (s) => s.name);
    const { added, deleted } = this.#elements(work);
    return [
      ...chains,
      ...sets.map((set): NftOp => ({ do: 'addSet', set })),
      ...byText(work.rules, (r) => r.chain).map((rule): NftOp => ({ do: 'addRule', rule })),
      ...added,
      ...flushed.map((name): NftOp => ({ do: 'flushChain', name })),
      ...this.#staleSets(work, full).map((name): NftOp => ({ do: 'deleteSet', name })),
      ...deleted,
    ];
  }

  #elements(work: Work): { readonly added: readonly NftOp[]; readonly deleted: readonly NftOp[] } {
    const added: NftOp[] = [];
    const changed: NftOp[] = [];
    const deleted: NftOp[] = [];
    for (const set of [...work.elements.keys()].sort()) {
      const wanted = work.elements.get(set)!;
      const there = this.table.elements.get(set);
      for (const key of [...wanted.keys()].sort()) {
        const want = wanted.get(key);
        const have = there?.get(key);
        if (want && have && sameVerdict(want.verdict, have.verdict)) continue;
        const into = have ? changed : added;
        if (have) (want ? changed : deleted).push({ do: 'deleteElement', element: have });
        if (want) into.push({ do: 'addElement', element: want });
      }
    }
    return { added: [...added, ...changed], deleted };
  }
}
