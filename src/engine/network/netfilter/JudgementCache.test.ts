import { expect, it } from 'vitest';
import { LOAD_CONFIG, loadService, loadSlice } from '../../../tooling/testing/proxyLoad.ts';
import { Prng } from '../../sim/Prng.ts';
import { FRESH_KERNEL } from '../rules/iptables/IptablesKernel.ts';
import { applyIptables, syncIptables } from '../rules/iptables/syncIptables.ts';
import { ProxyTracker } from '../rules/model/ProxyTracker.ts';
import { iptablesNetfilter } from './IptablesNetfilter.ts';
import { judgeAtNode } from './judgeAtNode.ts';
import { JudgementCache } from './JudgementCache.ts';
import type { HookEnv, HookPacket } from './Netfilter.ts';

const NODE = '192.168.0.1';

/** Four Services: without endpoints, plain, with session affinity, and with a node port. */
function rules() {
  const tracker = new ProxyTracker('IPv4', LOAD_CONFIG.nodeName);
  const specs = [
    {},
    {},
    { sessionAffinity: 'ClientIP', sessionAffinityConfig: { clientIP: { timeoutSeconds: 10 } } },
    { type: 'NodePort', ports: [{ name: 'http', protocol: 'TCP', port: 80, nodePort: 30_080 }] },
  ] as const;
  specs.forEach((spec, i) => {
    const service = loadService(i);
    tracker.setService({ ...service, spec: { ...service.spec, ...spec } });
    tracker.setSlice(loadSlice(i, 2 * i));
  });
  const base = {
    config: LOAD_CONFIG,
    family: 'IPv4' as const,
    ports: tracker.ports(),
    large: false,
  };
  const input = { ...base, changed: () => true, full: true, cleanUp: true };
  return iptablesNetfilter(applyIptables(FRESH_KERNEL, syncIptables(input, FRESH_KERNEL), true));
}

/** In this node, an affinity expires at random. */
function node(prng: Prng): HookEnv {
  const seen = new Set<string>();
  return {
    isLocal: (ip) => ip === NODE,
    chance: (of) => prng.int(of) === 0,
    recent: {
      seen: (list, ip) => seen.delete(list + ip) && prng.int(2) === 0,
      note: (list, ip) => void seen.add(list + ip),
    },
  };
}

it('[NW1] gives the judgements of the rules and draws the same random numbers', () => {
  const netfilter = rules();
  const cache = new JudgementCache(netfilter);
  const [input, forCache, forRules] = [new Prng(1), new Prng(2), new Prng(2)];
  const [cached, direct] = [node(forCache), node(forRules)];
  const pick = <const T>(...values: T[]): T => values[input.int(values.length)]!;
  const distinct = new Set<object>();
  for (let sport = 1; sport <= 3000; sport++) {
    const packet: HookPacket = {
      protocol: pick('tcp', 'tcp', 'tcp', 'udp'),
      src: pick('10.244.0.9', '203.0.113.1'),
      sport,
      dst: pick(NODE, '10.244.1.2', '172.16.0.0', '172.16.0.1', '172.16.0.2', '172.16.0.3'),
      dport: pick(80, 80, 30_080),
      inInterface: pick('cni0', 'cni0', ''),
      mark: 0,
      state: pick('NEW', 'NEW', 'NEW', 'ESTABLISHED'),
      dnat: false,
    };
    const judgement = cache.judge(packet, cached);
    expect(JSON.stringify(judgement)).toBe(JSON.stringify(judgeAtNode(netfilter, packet, direct)));
    distinct.add(judgement);
  }
  expect(forCache.save()).toEqual(forRules.save());
  expect(distinct.size).toBeLessThan(1500);
});
