import type { TrafficFrom } from '../../../engine/api/ClusterCommand.ts';
import { explainIptables } from '../../../engine/network/rules/explain/explainIptables.ts';
import {
  explainRealServer,
  explainVirtualServer,
} from '../../../engine/network/rules/explain/explainIpvs.ts';
import { explainNft, explainNftElement } from '../../../engine/network/rules/explain/explainNft.ts';
import { chainsOf } from '../../../engine/network/rules/iptables/chainNames.ts';
import type { Chains } from '../../../engine/network/rules/iptables/IptablesKernel.ts';
import type { IptablesRule } from '../../../engine/network/rules/iptables/IptablesRule.ts';
import { savedRule } from '../../../engine/network/rules/iptables/ruleText.ts';
import type { IpvsData } from '../../../engine/network/rules/ipvs/IpvsKernel.ts';
import { hostPort } from '../../../engine/network/rules/model/ipFamily.ts';
import type { ServicePortInfo } from '../../../engine/network/rules/model/ServicePortInfo.ts';
import { listedRule } from '../../../engine/network/rules/nftables/nftList.ts';
import { nftServiceNames } from '../../../engine/network/rules/nftables/nftNames.ts';
import type { NftElement, NftRule } from '../../../engine/network/rules/nftables/NftRule.ts';
import type { NftData } from '../../../engine/network/rules/nftables/NftTable.ts';
import { elementText } from '../../../engine/network/rules/nftables/nftText.ts';
import type { RulesAround } from '../../../engine/network/kernel/proxyRules/sourceRules.ts';
import type {
  PathBackend,
  PathEntry,
  PathRule,
  PathSetting,
} from '../../../protocol/requestPath.ts';
import { ladderRows } from './ladderRows.ts';

/** An address of a Service that a client calls. */
export interface Call {
  readonly from: TrafficFrom['at'];
  readonly ip: string;
  readonly port: number;
  readonly byNodePort: boolean;
  /** Only the node's own endpoints serve this client. */
  readonly local: boolean;
  /** Undefined for a headless Service, and for a port that the Service lacks. */
  readonly servicePort: ServicePortInfo | undefined;
}

/** An endpoint that the rules lead to. It is eligible by default. */
export interface Exit extends Pick<PathBackend, 'address' | 'rule' | 'mapped' | 'isTerminating'> {
  readonly eligible?: boolean;
}

/** The part of a node's rules that finds a Service and picks an endpoint. */
export interface Mechanism extends Pick<PathSetting, 'entries' | 'own' | 'picker' | 'scheduler'> {
  readonly exits: readonly Exit[];
  /** Replaces that of the call. */
  readonly local?: boolean;
}

/** Elements of a map that are returned besides the Service's. */
export const OTHER_KEYS = 4;

/** Adds one entry for the rest of a map with `total` keys. */
export function withRest(shown: readonly PathEntry[], total: number): readonly PathEntry[] {
  const rest = { index: shown.length, count: total - shown.length, address: '', name: '' };
  return rest.count > 0 ? [...shown, rest] : shown;
}

const NOTHING: Mechanism = { entries: [], own: -1, scheduler: '', exits: [] };

function natRule(r: IptablesRule): PathRule {
  return { place: `nat ${r.chain}`, text: savedRule(r, false), says: explainIptables(r) };
}

/** Returns the address of a rule: `10.96.0.1:443`, `:30080`, or '' for the jump to node ports. */
function addressOf({ matches }: IptablesRule): string {
  const port = matches.find((m) => m.is === 'dport')?.port;
  const to = matches.find((m) => m.is === 'destination');
  const ip = to?.is === 'destination' ? to.cidr.replace(/\/32$/, '') : '';
  return port === undefined ? '' : `${ip}:${port}`;
}

/** Returns `namespace/name:port` from a rule's comment. */
function portNameOf(r: IptablesRule | undefined): string {
  return r?.matches.find((m) => m.is === 'comment')?.text.split(' ')[0] ?? '';
}

function ladderOf(list: readonly IptablesRule[], own: number, placeOf: (i: number) => number) {
  const positions = new Map(list.map((_, i) => [placeOf(i), i]));
  const entryAt = (index: number): PathEntry | undefined => {
    const i = positions.get(index);
    if (i === undefined) return undefined;
    const [service = '', port] = portNameOf(list[i]).split(':');
    const hasSibling = [i - 1, i + 1]
      .map((k) => portNameOf(list[k]))
      .some((name) => name.startsWith(`${service}:`) && name !== `${service}:${port}`);
    const address = addressOf(list[i]!);
    const name = address === '' ? '' : hasSibling && port ? port : service.replace(/.*\//, '');
    return { index, count: 1, address, name, rule: natRule(list[i]!) };
  };
  const place = own < 0 ? -1 : placeOf(own);
  const total = list.length === 0 ? 0 : placeOf(list.length - 1) + 1;
  return { entries: ladderRows(total, place, entryAt), own: place };
}

function indexIn(list: readonly IptablesRule[], call: Call, address: string): number {
  if (!call.servicePort) return -1;
  const isTcp = (r: IptablesRule): boolean =>
    r.matches.every((m) => m.is !== 'protocol' || m.protocol === 'tcp');
  return list.findIndex((r) => addressOf(r) === address && isTcp(r));
}

function iptables(nat: Chains, call: Call, placeOf: (i: number) => number): Mechanism {
  const list = nat['KUBE-SERVICES'] ?? [];
  const own = indexIn(list, call, call.byNodePort ? '' : hostPort(call.ip, call.port));
  const chains = call.servicePort && chainsOf(call.servicePort);
  const balancing = (chains && nat[call.local ? chains.svl : chains.svc]) ?? [];
  const exits = balancing.flatMap((r): readonly Exit[] => {
    if (r.target.to !== 'chain' || r.matches.some((m) => m.is === 'recentCheck')) return [];
    const to = nat[r.target.chain]?.at(-1)?.target;
    return to?.to === 'DNAT' ? [{ address: hostPort(to.ip, to.port), rule: natRule(r) }] : [];
  });
  return { ...NOTHING, ...ladderOf(list, own, placeOf), exits };
}

function userspace(nat: Chains, call: Call, turns: readonly string[]): Mechanism {
  const side = call.from === 'node' ? 'HOST' : 'CONTAINER';
  const nodePorts = (call.byNodePort && nat[`KUBE-NODEPORT-${side}`]) || [];
  const list = [...(nat[`KUBE-PORTALS-${side}`] ?? []), ...nodePorts];
  const own = indexIn(list, call, `${call.byNodePort ? '' : call.ip}:${call.port}`);
  const exits = turns.map((address) => ({ address }));
  return { ...NOTHING, ...ladderOf(list, own, (i) => i), exits };
}

function ipvs({ servers }: IpvsData, call: Call): Mechanism {
  const key = `TCP ${hostPort(call.ip, call.port)}`;
  const server = servers[key];
  const scheduler = (server ?? Object.values(servers)[0])?.spec.scheduler ?? '';
  if (!server) return { ...NOTHING, scheduler };
  const place = `ipvsadm ${key}`;
  // The kernel's list has the newest real server first.
  const exits = server.realServers
    .filter((r) => r.weight > 0)
    .toReversed()
    .map((r) => {
      const address = hostPort(r.address, r.port);
      return { address, rule: { place, text: `-> ${address}`, says: explainRealServer(r) } };
    });
  const text = [`${key} ${scheduler}`, ...exits.map((e) => `  ${e.rule.text}`)].join('\n');
  const picker = { place, text, says: explainVirtualServer(server) };
  return { entries: [], own: 0, picker, scheduler, exits };
}

function endpointsOf(table: NftData, rule: NftRule | undefined): readonly string[] {
  return (rule?.parts ?? []).flatMap((part) => {
    if (part.is === 'dnat') return hostPort(part.ip, part.port);
    if (part.is === 'dnatAny') return part.to.map((e) => hostPort(e.ip, e.port));
    if (part.is !== 'pick') return [];
    return part.chains.flatMap((name) => endpointsOf(table, table.chains[name]?.rules.at(-1)));
  });
}

/** Returns `namespace/name` and the port's name from the chain that an element leads to. */
function targetOf(e: NftElement): readonly string[] {
  return /-[A-Z\d]{8}-([^/]+\/[^/]+)\/\w+\/(\S*)/.exec(elementText(e))?.slice(1) ?? [];
}

function keyOf(e: NftElement, index: number, shown: readonly NftElement[]): PathEntry {
  const rule = { place: `map ${e.set}`, text: elementText(e), says: explainNftElement(e) };
  const [service = '', port] = targetOf(e);
  const hasSibling = shown.some((other) => other !== e && targetOf(other)[0] === service);
  const name = hasSibling && port ? port : service.replace(/.*\//, '');
  return { index, count: 1, address: e.key.replace(/( \. )?[a-z]+ \. /, ':'), name, rule };
}

function nftables(table: NftData, call: Call): Mechanism {
  const set = call.byNodePort ? 'service-nodeports' : 'service-ips';
  const key = `${call.byNodePort ? '' : `${call.ip} . `}tcp . ${call.port}`;
  const all = Object.values(table.elements).filter((e) => e.set === set);
  const own = all.filter((e) => e.key === key);
  const shown = [...own, ...all.filter((e) => e.key !== key).slice(0, OTHER_KEYS)];
  const entries = withRest(shown.map(keyOf), all.length);
  const found = { entries, own: own.length - 1, scheduler: '' };
  const names = call.servicePort && nftServiceNames(call.servicePort);
  const rule = names && table.chains[call.local ? names.local : names.service]?.rules.at(-1);
  if (!rule) return { ...found, exits: [] };
  const text = listedRule(rule, 'IPv4');
  const picker = { place: `chain ${rule.chain}`, text, says: explainNft(rule) };
  return { ...found, picker, exits: endpointsOf(table, rule).map((address) => ({ address })) };
}

/** Reads a node's rules for a call. `turns` are the endpoints of a userspace kube-proxy. */
export function mechanismOf(
  { rules, placeOf }: RulesAround,
  call: Call,
  turns: readonly string[],
): Mechanism {
  switch (rules.mode) {
    case 'iptables':
      return iptables(rules.tables.nat, call, placeOf);
    case 'userspace':
      return userspace(rules.tables.nat, call, turns);
    case 'ipvs':
      return ipvs(rules.ipvs, call);
    case 'nftables':
      return nftables(rules.shared, call);
  }
}
