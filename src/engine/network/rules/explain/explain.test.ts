import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, it } from 'vitest';
import { goldenNames, readGolden } from '../../../../tooling/testing/golden/goldenFiles.ts';
import type { ProxyCase } from '../../../../tooling/testing/golden/ProxyReplay.ts';
import { LOAD_CONFIG, loadService, loadSlice } from '../../../../tooling/testing/proxyLoad.ts';
import { mapsExplained } from '../../kernel/rulesExplained.ts';
import { mapsOf } from '../ebpf/mapsOf.ts';
import { BUILT_IN_JUMPS } from '../iptables/baseRules.ts';
import type { IptablesKernel } from '../iptables/IptablesKernel.ts';
import { EMPTY_KERNEL, FRESH_KERNEL } from '../iptables/IptablesKernel.ts';
import { applyIptables, syncIptables } from '../iptables/syncIptables.ts';
import { IPSET_NAMES } from '../ipvs/ipsets.ts';
import { IpvsProxier } from '../ipvs/IpvsProxier.ts';
import { ProxyTracker } from '../model/ProxyTracker.ts';
import { NftablesProxier } from '../nftables/NftablesProxier.ts';
import { contentsOf } from '../nftables/NftTable.ts';
import { UserspaceProxier } from '../userspace/UserspaceProxier.ts';
import type { Explanation } from './Explanation.ts';
import { explainChain, explainIptables } from './explainIptables.ts';
import {
  explainIpset,
  explainRealServer,
  explainScheduler,
  explainVirtualServer,
} from './explainIpvs.ts';
import { explainNft, explainNftChain, explainNftElement, explainNftSet } from './explainNft.ts';

const ROOT = join(import.meta.dirname, '../../../../..');
const COPIES = join(ROOT, 'e2e/recordings/golden/proxy');

function textsOf(lang: string): Readonly<Record<string, string>> {
  const path = join(ROOT, `src/app/views/traffic/rules/rules.${lang}.json`);
  return JSON.parse(readFileSync(path, 'utf8')) as Readonly<Record<string, string>>;
}

const EN = textsOf('en');
const KO = textsOf('ko');
const used = new Set<string>();

const problems: string[] = [];

/** Checks that the text and all its parameters exist. */
function check(e: Explanation, why: string): void {
  used.add(e.id);
  const text = EN[e.id];
  if (text === undefined || KO[e.id] === undefined || e.id === 'rule.other') {
    problems.push(`${e.id} for ${why}`);
    return;
  }
  for (const [, prefix, name] of text.matchAll(/\$t\(rules:([\w.]+)\{\{(\w+)\}\}\)/g))
    check({ id: `${prefix}${e.params[name!]}`, params: e.params }, why);
  for (const [, name] of text.matchAll(/\{\{([^}]+)\}\}/g)) {
    const value = e.params[name!];
    if (value === undefined || value === '') problems.push(`${name} of ${e.id} for ${why}`);
  }
}

afterEach(() => expect(problems).toEqual([]));

function checkTables(k: IptablesKernel): number {
  let n = 0;
  for (const table of [k.filter, k.nat]) {
    for (const [chain, rules] of Object.entries(table)) {
      if (rules.length > 0) check(explainChain(chain), chain);
      for (const r of rules) {
        check(explainIptables(r), r.chain);
        n++;
      }
    }
  }
  return n;
}

interface World {
  readonly config: ProxyCase['config'];
  readonly trackers: readonly (readonly [ProxyTracker, 'IPv4' | 'IPv6'])[];
}

/** The Services of a recorded case after each of its steps. */
function* worlds(name: string): Generator<World> {
  const c = readGolden(COPIES, name) as ProxyCase;
  const trackers = c.config.ipFamilies.map(
    (f) => [new ProxyTracker(f, c.config.nodeName), f] as const,
  );
  for (const step of c.steps) {
    for (const { op, object } of step.changes) {
      for (const [t] of trackers) {
        if (object?.kind === 'Service' && op === 'apply') t.setService(object);
        if (object?.kind === 'Service' && op === 'delete') t.deleteService(object);
        if (object?.kind === 'EndpointSlice' && op === 'apply') t.setSlice(object);
        if (object?.kind === 'EndpointSlice' && op === 'delete') t.deleteSlice(object);
      }
    }
    yield { config: c.config, trackers };
  }
}

const cases = goldenNames(COPIES).filter((n) => !/^(names|outcomes|scale|many-500)$/.test(n));

function iptablesOf(w: World, t: ProxyTracker, family: 'IPv4' | 'IPv6'): IptablesKernel {
  const input = { config: w.config, family, ports: t.ports(), full: true, large: false };
  const sync = syncIptables({ ...input, changed: () => true, cleanUp: true }, FRESH_KERNEL);
  return applyIptables(FRESH_KERNEL, sync, true);
}

function checkIptables(): void {
  let n = 0;
  for (const name of cases) {
    for (const w of worlds(name)) {
      for (const [t, family] of w.trackers) n += checkTables(iptablesOf(w, t, family));
    }
  }
  expect(n).toBeGreaterThan(3000);
  expect(BUILT_IN_JUMPS.length).toBeGreaterThan(10);
}

function checkNftables(): void {
  for (const name of cases) {
    for (const w of worlds(name)) {
      for (const [t, family] of w.trackers) {
        const p = new NftablesProxier(w.config, family);
        p.sync(t, 0);
        const { chains, elements } = contentsOf(p.table.data());
        for (const { spec, rules } of chains) {
          check(explainNftChain(spec.name), spec.name);
          for (const r of rules) check(explainNft(r), r.chain);
        }
        for (const e of elements) {
          check(explainNftElement(e), e.key);
          check(explainNftSet(e.set), e.set);
        }
      }
    }
  }
}

function checkIpvs(): void {
  for (const name of cases) {
    for (const w of worlds(name)) {
      for (const [t, family] of w.trackers) {
        const p = new IpvsProxier(w.config, family);
        p.sync(t);
        checkTables(p.kernel.tables);
        for (const [key, s] of p.kernel.servers) {
          check(explainVirtualServer(s), key);
          for (const r of s.realServers) check(explainRealServer(r), key);
        }
      }
    }
  }
  for (const s of IPSET_NAMES) check(explainIpset(s), s);
  check(explainRealServer({ address: '10.0.0.1', port: 80, weight: 0 }), 'leaving');
  const schedulers = 'rr wrr lc wlc lblc lblcr sh dh sed nq mh'.split(' ');
  for (const s of schedulers) check(explainScheduler(s), s);
}

function checkMaps(): void {
  for (const name of cases) {
    for (const w of worlds(name)) {
      for (const [t] of w.trackers.filter(([, family]) => family === 'IPv4')) {
        for (const { head, lines } of mapsExplained(mapsOf(t.ports()), '10.0.0.1')) {
          check(head, name);
          for (const { says, text } of lines) check(says, text);
        }
      }
    }
  }
}

function checkUserspace(): void {
  const tracker = new ProxyTracker('IPv4', 'node-1');
  const s = loadService(1);
  const ports = [{ ...s.spec!.ports![0]!, nodePort: 30080 }];
  tracker.setService({ ...s, spec: { ...s.spec, ports, externalIPs: ['198.51.100.7'] } });
  tracker.setSlice(loadSlice(1, 2));
  const p = new UserspaceProxier(LOAD_CONFIG);
  p.sync(tracker.take(), 0, () => 0);
  expect(checkTables(p.state.tables)).toBe(13);
  expect(checkTables(EMPTY_KERNEL)).toBe(0);
}

it('[PX12] every rule of every mode has an explanation in both languages, and every text is used', () => {
  checkIptables();
  checkNftables();
  checkIpvs();
  checkUserspace();
  checkMaps();
  check(explainChain('KUBE-PROXY-CANARY'), 'canary');
  const foreign = explainIptables({ chain: 'CNI', matches: [], target: { to: 'ACCEPT' } });
  expect(foreign.id).toBe('rule.other');
  used.add(foreign.id);
  expect(Object.keys(EN).filter((id) => !used.has(id))).toEqual([]);
});
