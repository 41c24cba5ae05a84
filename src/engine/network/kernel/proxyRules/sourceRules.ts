import type { Service } from '../../../api/core/service/fields.ts';
import type { EndpointSlice } from '../../../api/discovery/endpointslice/fields.ts';
import { serviceOfSlice } from '../../rules/model/EndpointInfo.ts';
import type { ProxiedPort } from '../../rules/model/ProxyTracker.ts';
import { servicePortsOf } from '../../rules/model/ServicePortInfo.ts';
import type { NodeRules } from '../NodeRules.ts';
import type { IpvsBalancer } from '../../netfilter/IpvsBalancer.ts';
import type { HookPacket, HookResult, Netfilter, RuleHit } from '../../netfilter/Netfilter.ts';
import { netfilterOf } from '../../netfilter/netfilterOf.ts';
import { MODE_RULES } from './modeRules.ts';
import type { ProxyModel } from '../../rules/model/ProxyModel.ts';
import { ProxyModels } from '../../rules/model/ProxyModel.ts';
import type { RuleSource } from './RuleSource.ts';

/** Positions in a list of Services. */
interface ServiceIndex {
  readonly keys: readonly string[];
  /** By each of their IP addresses and node ports, and under `udp` and `health`. */
  readonly positions: ReadonlyMap<string | number, readonly number[]>;
  /** Number of rules of each in the chain KUBE-SERVICES. */
  readonly rules: readonly number[];
}

/** Number of inputs whose results are cached. Nodes are at most a few syncs apart. */
const CACHED = 4;

function cached<K, V>(compute: (input: K) => V): (input: K) => V {
  const known = new Map<K, V>();
  return (input) => {
    if (!known.has(input)) {
      if (known.size >= CACHED) known.delete(known.keys().next().value!);
      known.set(input, compute(input));
    }
    return known.get(input)!;
  };
}

function append<K, V>(map: Map<K, V[]>, key: K, value: V): void {
  const list = map.get(key);
  if (list) list.push(value);
  else map.set(key, [value]);
}

const indexOf = cached((services: readonly Service[]): ServiceIndex => {
  const positions = new Map<string | number, number[]>();
  const rules = services.map((service, i) => {
    let count = 0;
    for (const p of servicePortsOf(service, 'IPv4')) {
      const ips = [p.clusterIP, ...p.externalIPs, ...p.loadBalancerVIPs];
      const traits = [p.protocol === 'udp' && 'udp', p.healthCheckNodePort && 'health'];
      for (const key of [...ips, p.nodePort, p.healthCheckNodePort, ...traits])
        if (key) append(positions, key, i);
      count += ips.length;
    }
    return count;
  });
  const keys = services.map(({ metadata }) => `${metadata?.namespace}/${metadata?.name}`);
  return { keys, positions, rules };
});

const slicesByService = cached((slices: readonly EndpointSlice[]) => {
  const found = new Map<string, EndpointSlice[]>();
  for (const slice of slices) append(found, serviceOfSlice(slice), slice);
  return found;
});

/** Returns for each position, and for the end, the number of rules before it in KUBE-SERVICES. */
const rulesBefore = cached((services: readonly Service[]) =>
  cached((slices: readonly EndpointSlice[]) => {
    const { keys, rules } = indexOf(services);
    const byService = slicesByService(slices);
    const sums = [0];
    keys.forEach((key, i) =>
      sums.push(sums[i]! + (byService.get(key)?.some(serves) ? rules[i]! : 0)),
    );
    return sums;
  }),
);

function serves({ endpoints }: EndpointSlice): boolean {
  return (
    endpoints?.some(({ conditions: c }) => c?.ready !== false || (c.serving && c.terminating)) ??
    false
  );
}

const models = new ProxyModels();

function modelOf(
  { services, slices, config, zone }: RuleSource,
  positions: readonly number[],
): ProxyModel {
  if (positions.length === 0) return models.empty;
  const { keys } = indexOf(services);
  const byService = slicesByService(slices);
  const views = positions.map(
    (i) => [keys[i]!, { service: services[i]!, slices: byService.get(keys[i]!) ?? [] }] as const,
  );
  return models.of(new Map(views), { node: config.nodeName, zone });
}

const endpointCounts = new WeakMap<RuleSource['slices'], number>();

/** Counts the endpoints of all slices, once for each of their ports. */
export function endpointCount({ slices }: RuleSource): number {
  let count = endpointCounts.get(slices);
  if (count === undefined) {
    count = slices.reduce((sum, s) => sum + (s.endpoints?.length ?? 0) * (s.ports?.length ?? 0), 0);
    endpointCounts.set(slices, count);
  }
  return count;
}

/** Returns the ports of the Services that have a UDP port. */
export function udpPorts(source: RuleSource): readonly ProxiedPort[] {
  return modelOf(source, indexOf(source.services).positions.get('udp') ?? []).ports;
}

const byNode = new WeakMap<EndpointSlice, Map<string | undefined, EndpointSlice[]>>();

/** Returns a slice for each of a slice's endpoints on a node. */
function localSlices(slice: EndpointSlice, node: string): readonly EndpointSlice[] {
  let parts = byNode.get(slice);
  if (!parts) {
    byNode.set(slice, (parts = new Map()));
    for (const e of slice.endpoints ?? []) append(parts, e.nodeName, { ...slice, endpoints: [e] });
  }
  return parts.get(node) ?? [];
}

/** Returns the ports of the Services with a health check, with only the node's own endpoints. */
export function healthCheckedPorts({
  services,
  slices,
  config,
  zone,
}: RuleSource): readonly ProxiedPort[] {
  const { keys, positions } = indexOf(services);
  if (!positions.has('health')) return [];
  const node = config.nodeName;
  return [...new Set(positions.get('health'))].flatMap((i) => {
    const own = (slicesByService(slices).get(keys[i]!) ?? []).flatMap((s) => localSlices(s, node));
    return models.portsOf({ service: services[i]!, slices: own }, { node, zone });
  });
}

/** Returns the rules of a node for its first `count` Services. */
export function firstRules(source: RuleSource, count: number): NodeRules {
  const positions = [...source.services.slice(0, count).keys()];
  return MODE_RULES[source.mode](modelOf(source, positions), source.config, null);
}

/** A part of a node's rules. */
export interface RulesAround {
  readonly rules: NodeRules;
  /** Returns the position that a rule of their KUBE-SERVICES has in the whole chain. */
  readonly placeOf: (index: number) => number;
}

/** Number of first Services that `rulesAround` includes. */
const AROUND_FIRST = 24;

/** Returns a node's rules for its first Services, and for one Service and its neighbours. */
export function rulesAround(source: RuleSource, service: string): RulesAround {
  const { keys } = indexOf(source.services);
  const own = keys.indexOf(service);
  const positions = [...keys.keys()].filter((i) => i < AROUND_FIRST || Math.abs(i - own) <= 1);
  const sums = rulesBefore(source.services)(source.slices);
  const places = positions.flatMap((i) =>
    Array.from({ length: sums[i + 1]! - sums[i]! }, (_, k) => sums[i]! + k),
  );
  return {
    rules: MODE_RULES[source.mode](modelOf(source, positions), source.config, null),
    placeOf: (index) => places[index] ?? sums.at(-1)! + index - places.length,
  };
}

function isDispatch(hit: RuleHit): boolean {
  return hit.table === 'nat' && hit.chain === 'KUBE-SERVICES';
}

/** Adds the rules of other Services, which a packet passes in KUBE-SERVICES without a match. */
function withSkipped(result: HookResult, source: RuleSource, own: readonly number[]): HookResult {
  const sums = rulesBefore(source.services)(source.slices);
  const byAddress = result.hits.some((h) => isDispatch(h) && !h.text().endsWith('KUBE-NODEPORTS'));
  const others = own.reduce((n, i) => n - (sums[i + 1]! - sums[i]!), sums.at(-1)!);
  const skipped = byAddress ? sums[own[0]!]! : others;
  const hits = result.hits.map((h) => (isDispatch(h) ? { ...h, index: h.index + skipped } : h));
  return { ...result, hits, walked: result.walked + skipped };
}

/** Returns a node's rules for one packet: the base rules and those of the Services it can match. */
export function sourceNetfilter(
  source: RuleSource,
  packet: HookPacket,
  balancer: IpvsBalancer,
): Netfilter {
  const { positions } = indexOf(source.services);
  const own = [...new Set([packet.dst, packet.dport].flatMap((key) => positions.get(key) ?? []))];
  const netfilter = netfilterOf(
    MODE_RULES[source.mode](modelOf(source, own), source.config, null),
    balancer,
  );
  if (source.mode !== 'iptables') return netfilter;
  return {
    at(hook, p, env) {
      const result = netfilter.at(hook, p, env);
      const dispatches = p.state === 'NEW' && (hook === 'PREROUTING' || hook === 'OUTPUT');
      return dispatches ? withSkipped(result, source, own) : result;
    },
  };
}
