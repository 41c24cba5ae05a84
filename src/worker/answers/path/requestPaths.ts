import { metDrainingServer } from '../../simulated/metDrainingServer.ts';
import type { Service } from '../../../engine/api/core/service/fields.ts';
import type { Dataplane } from '../../../engine/api/Dataplane.ts';
import { traitsOf } from '../../../engine/api/Dataplane.ts';
import { EBPF_TABLE } from '../../../engine/network/ebpf/Lookup.ts';
import type { Cluster } from '../../../engine/Cluster.ts';
import { hostPort } from '../../../engine/network/rules/model/ipFamily.ts';
import { servicePortsOf } from '../../../engine/network/rules/model/ServicePortInfo.ts';
import type { Tuple } from '../../../engine/network/kernel/Conntrack.ts';
import { tablesOf } from '../../../engine/network/kernel/NodeRules.ts';
import { OUTSIDE } from '../../../engine/network/path/Fabric.ts';
import type { Flight, HopRule } from '../../../engine/network/path/Flight.ts';
import { reasonPhrase } from '../../../engine/network/sockets/reasonPhrase.ts';
import { hasArrived } from '../../../engine/network/sockets/resend.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import type { PacketEnd } from '../../../protocol/outcome.ts';
import { verdictOf } from '../../../protocol/outcome.ts';
import type {
  PathAttempt,
  PathPacket,
  PathRule,
  PathSetting,
  RequestPath,
  ServiceAddressKind,
} from '../../../protocol/requestPath.ts';
import type { Connection } from '../../simulated/connections.ts';
import { connectionsIn, dialsFor, isAccepted, lastWord } from '../../simulated/connections.ts';
import { Directory } from './Directory.ts';
import type { Target } from './pathSetting.ts';
import { isHeadless, nodeClient, OUTSIDE_CLIENT, settingOf } from './pathSetting.ts';

/** Number of a command's newest requests that are returned. */
export const REQUESTS_MAX = 48;

/** Earlier connections are read too, because a userspace kube-proxy may still dial for them. */
const EARLIER_US = 10 * SECOND;

export function packetOf(t: Tuple): PathPacket {
  return { from: hostPort(t.src, t.sport), to: hostPort(t.dst, t.dport) };
}

/** Returns the SYN that got a reply, or else the first. */
export function synOf(c: Connection): Flight {
  return (c.replies.length > 0 ? c.syns.at(-1)! : c.syns[0]!).flight;
}

/** Returns the addresses with which a connection's packets leave its socket. */
export function leavesAs({ sent, syns }: Connection): Tuple {
  const [first] = syns[0]!.flight.hops;
  return first?.asked ? first.packet : sent;
}

function nodeOf(c: Connection): string {
  return c.machine === OUTSIDE ? (synOf(c).hops[0]?.what ?? '') : c.machine;
}

/** Returns the rules that a connection's SYN matched on its first node. */
function matchedBy(c: Connection): readonly HopRule[] {
  const node = nodeOf(c);
  const byPacket = c.syns.map(({ flight }) =>
    flight.hops.flatMap((h) => (h.machine === node ? h.rules : [])),
  );
  // The connect hook runs once, and not for a SYN that is sent again.
  if (c.syns[0]!.flight.hops[0]?.asked) return byPacket[0]!;
  const judged = byPacket.filter((rules) => rules.length > 0);
  return (c.replies.length > 0 ? judged.at(-1) : judged[0]) ?? [];
}

/** Recognizes the rules of each mode. A packet can also match leftovers, so the first entry wins. */
const IS_RULE_OF: Readonly<Record<Dataplane, (rule: HopRule) => boolean>> = {
  ebpf: ({ table }) => table === EBPF_TABLE,
  ipvs: ({ table }) => table === 'ipvs',
  nftables: ({ table }) => table === 'kube-proxy',
  userspace: ({ chain }) => /^KUBE-(PORTALS-|NODEPORT-[CH])/.test(chain),
  iptables: ({ chain }) => chain.startsWith('KUBE-SEP-'),
};

function modeOf(rules: readonly HopRule[]): Dataplane | undefined {
  return (Object.keys(IS_RULE_OF) as Dataplane[]).find((mode) => rules.some(IS_RULE_OF[mode]));
}

/** Returns whether a connection was handed to a userspace kube-proxy. */
export function isProxied(c: Connection): boolean {
  return modeOf(matchedBy(c)) === 'userspace';
}

/** Returns which of a Service's addresses a packet is sent to. */
export function addressKind(
  s: Service,
  to: Tuple,
  toNode: boolean,
): ServiceAddressKind | undefined {
  for (const p of servicePortsOf(s, 'IPv4')) {
    if (p.clusterIP === to.dst) return 'ClusterIP';
    if (toNode && p.nodePort === to.dport) return 'NodePort';
    if (p.port !== to.dport) continue;
    if (p.loadBalancerVIPs.includes(to.dst)) return 'LoadBalancer';
    if (p.externalIPs.includes(to.dst)) return 'ExternalIP';
  }
  return undefined;
}

/** Returns the client that sends from an IP on a machine. */
export function clientAt(d: Directory, machine: string, ip: string): Target['client'] {
  if (machine === OUTSIDE) return OUTSIDE_CLIENT;
  return d.isOfNode(machine, ip)
    ? nodeClient(machine, ip)
    : { ...d.partyAt(machine, ip), at: 'pod' };
}

/** `names` are those that the command looked up; a headless Service is found by them. */
function targetOf(cluster: Cluster, d: Directory, c: Connection, names: readonly string[]) {
  const { src, dst: ip, dport: port } = c.sent;
  const node = nodeOf(c);
  const client = clientAt(d, c.machine, src);
  const seat = { client, node, ip, port, takenBy: modeOf(matchedBy(c)) };
  const toNode = cluster.fabric.byNodeIP(ip) !== undefined;
  const services = d.services();
  for (const service of services) {
    const by = addressKind(service, c.sent, toNode);
    if (by) return { ...seat, service, by };
  }
  const service = services.filter(isHeadless).find(({ metadata: m }) => {
    return names.some((name) => `.${name}`.includes(`.${m?.name}.${m?.namespace}.svc.`));
  });
  return service && { ...seat, service, by: 'Headless' as const };
}

/** Returns how the first packet of a connection ended. */
export function endOf(c: Connection, { end, hops }: Flight): PacketEnd {
  const last = hops.at(-1);
  if (end.end === 'dropped' && last?.place === 'NetworkPolicy') {
    return last.rules[0]?.text.includes(': egress ') ? 'egress' : 'ingress';
  }
  if (end.end === 'rejected' || end.end === 'dropped' || end.end === 'unreachable') return end.end;
  if (end.end === 'noBackend') return 'rejected';
  if (end.end === 'lost' || end.end === 'noRoute') return 'lost';
  return c.replies[0]?.verb === 'RST' ? 'refused' : 'accepted';
}

function attemptOf(c: Connection): Omit<PathAttempt, 'backend'> {
  const flight = synOf(c);
  const node = nodeOf(c);
  const end = endOf(c, flight);
  const rules = flight.hops.at(-1)?.rules ?? [];
  const by = end === 'rejected' || end === 'dropped' ? rules.at(-1) : undefined;
  const [, slot, entry] = matchedBy(c).filter(IS_RULE_OF.ebpf);
  const isPolicy = end === 'ingress' || end === 'egress';
  return {
    sent: packetOf(c.sent),
    translated: packetOf(flight.hops.findLast((h) => h.machine === node)?.packet ?? c.sent),
    end,
    ...(by && { rule: { place: `${by.table} ${by.chain}`, text: by.text } }),
    ...(slot && entry && { chosen: { slot: slot.index, id: entry.index } }),
    ...(metDrainingServer(flight) && { isDraining: true }),
    policies: isPolicy ? rules.map((r) => r.chain.replace(/.*\//, '')) : [],
  };
}

function outcomeOf(cluster: Cluster, c: Connection, status: number): RequestPath['outcome'] {
  if (status > 0) return 'answered';
  const kernel = cluster.kernels.find((k) => k.machine === c.machine) ?? cluster.outside;
  const waits = kernel.clients.state.tasks
    .values()
    .some((t) => t.sport === c.sent.sport && t.ip === c.sent.dst);
  if (waits) return 'pending';
  if (lastWord(c)) return isAccepted(c) ? 'closed' : 'refused';
  const { end } = c.syns.at(-1)!.flight.end;
  if (end === 'noBackend') return 'unreachable';
  const told = cluster.traffic.result(c.root)?.finding.outcome !== 'timeout';
  if (told && end === 'rejected') return 'refused';
  return told && end === 'unreachable' ? 'unreachable' : 'timeout';
}

/** Returns what the client of a connection got. */
export function resultOf(cluster: Cluster, c: Connection) {
  const reply = c.replies.find((r) => /^\d+$/.test(r.verb) && hasArrived(r.flight));
  const gaveUp = cluster.traffic.result(c.root)?.finding.outcome === 'timeout';
  const status = gaveUp ? 0 : Number(reply?.verb ?? 0);
  const outcome = outcomeOf(cluster, c, status);
  const answer = status > 0 ? `${status} ${reasonPhrase(status)}`.trim() : '';
  return { outcome, status, answer, ok: verdictOf(outcome, status) === 'good' };
}

function isSticky(setting: PathSetting, matched: readonly HopRule[]): boolean {
  const { mode, service } = setting;
  if (mode === 'ebpf' || !traitsOf(mode).picksByRules) return service.affinity;
  return matched.some((r) => /--rcheck|@affinity-\S+ goto/.test(r.text));
}

/** Returns a setting as it was before the rules for the Service's endpoints were written. */
function beforeEndpoints(setting: PathSetting, matched: readonly HopRule[]): PathSetting {
  const { mode, own, service } = setting;
  const backends = setting.backends.map((b) => ({ ...b, eligible: false }));
  // A virtual server, slot 0 and the jump to the node ports exist without endpoints too.
  const stays =
    traitsOf(mode).hasVirtualServers ||
    modeOf(matched) === 'ebpf' ||
    (mode === 'iptables' && service.by === 'NodePort');
  if (stays || own < 0) return { ...setting, backends };
  const entries = setting.entries
    .filter((e) => e.index !== own)
    .map((e) => (e.index > own ? { ...e, index: e.index - 1 } : e));
  return { ...setting, backends, entries, own: -1 };
}

/** Returns whether a packet was stopped by a rule of the iptables mode on a node in another mode. */
function metLeftover(cluster: Cluster, { mode, node }: PathSetting, rule?: PathRule): boolean {
  const [, chain] = /^filter (KUBE-(?:EXTERNAL-)?SERVICES)$/.exec(rule?.place ?? '') ?? [];
  const rules = cluster.fabric.byName(node.name)?.kernel.state.rules ?? null;
  return mode !== 'iptables' && chain !== undefined && chain in tablesOf(rules).filter;
}

/** Returns whether an eBPF program found a connection's destination in the service map. */
function metProgram({ syns }: Connection): boolean {
  return syns[0]!.flight.hops.some(({ place }) => place === 'connect' || place === 'tc');
}

interface Recorded {
  readonly client: Connection;
  readonly all: readonly Connection[];
  readonly setting: PathSetting;
}

/** A client's connection. One to a Service has a path, and in userspace mode kube-proxy's connections. */
export interface Opened {
  readonly connection: Connection;
  readonly path?: RequestPath;
  readonly dials?: readonly Connection[];
  /** It called a Service on a node that has neither rules nor maps. */
  readonly isUnserved?: boolean;
}

function requestOf(cluster: Cluster, d: Directory, { client, all, setting }: Recorded): Opened {
  const backends = [...setting.backends];
  const indexOf = (to: string): number => {
    const ip = to.slice(0, to.lastIndexOf(':'));
    const headless = setting.service.by === 'Headless';
    const i = backends.findIndex((b) => (headless ? b.ip === ip : b.address === to));
    return i >= 0 ? i : backends.push(d.backendAt(to)) - 1;
  };
  const matched = matchedBy(client);
  const proxied = isProxied(client);
  const isEndpoint = (c: Connection): boolean =>
    c.root === client.root || backends.some((b) => b.address === packetOf(c.sent).to);
  const dialled = proxied ? dialsFor(client, all, isEndpoint) : [];
  const dials = dialled.map(attemptOf).map((a) => ({ ...a, backend: indexOf(a.sent.to) }));
  const own = attemptOf(client);
  const isSent = own.translated.to !== own.sent.to || setting.service.by === 'Headless';
  const isLeftover = metLeftover(cluster, setting, own.rule);
  const backend = isSent && !proxied ? indexOf(own.translated.to) : -1;
  const first = { ...own, backend, ...(isLeftover && { isLeftover }) };
  const later = client.data[0]?.flight.hops.find((h) => h.place === 'conntrack');
  const { at } = client.syns[0]!;
  const result = resultOf(cluster, client);
  const isEarly =
    (first.end === 'rejected' && !isSent && !isLeftover && backends.some((b) => b.eligible)) ||
    (setting.mode === 'ebpf' && setting.own >= 0 && !metProgram(client));
  const path = {
    id: `${at} ${own.sent.from}`,
    at,
    setting: isEarly ? beforeEndpoints(setting, matched) : { ...setting, backends },
    first,
    dials,
    retriedUs: (dialled.at(-1)?.syns[0]!.at ?? 0) - (dialled[0]?.syns[0]!.at ?? 0),
    sticky: isSticky(setting, matched),
    ...(later && { laterTo: packetOf(later.packet).to }),
    ...result,
    answeredBy: result.status > 0 ? (dials.at(-1) ?? first).backend : -1,
  };
  return { connection: client, path, dials: dialled };
}

/** Returns whether the node's rules are no longer those that a connection matched. */
function isOutdated(cluster: Cluster, setting: PathSetting, matched: readonly HopRule[]): boolean {
  const mode = modeOf(matched);
  if ((mode ?? setting.mode) !== setting.mode) return true;
  const hasRules = cluster.fabric.byName(setting.node.name)?.kernel.mode !== undefined;
  if (!mode && !hasRules && matched.some(({ chain }) => chain.startsWith('KUBE-'))) return true;
  const rung = matched.find((r) => r.table === 'nat' && r.chain === 'KUBE-SERVICES');
  return setting.mode === 'iptables' && rung !== undefined && rung.index !== setting.own;
}

/**
 * Returns the connections that a command's client opened, oldest first. The rules around
 * those that matched are read now, so a request is left out once its rules have been replaced.
 * `sender` is the IP of another client in the command's chain, such as a proxy.
 */
export function openedBy(cluster: Cluster, root: number, sender?: string): readonly Opened[] {
  const packets = cluster.sim.trace
    .caused(0)
    .filter((r) => r.kind === 'packet' || r.kind === 'lost');
  const own = packets.filter((r) => r.root === root);
  const since = (own[0]?.at ?? Infinity) - EARLIER_US;
  const all = connectionsIn(
    cluster.sim,
    packets.filter((r) => r.at >= since),
  );
  const names = own.flatMap((r) => (r.verb.startsWith('A? ') ? r.verb.slice(3) : []));
  const opened = all.filter((c) => c.root === root);
  const d = new Directory(cluster);
  const settings = new Map<string, PathSetting | 'direct' | 'unserved'>();
  const requests = opened.filter((c) => c.sent.src === (sender ?? opened[0]!.sent.src));
  const found = requests.slice(-REQUESTS_MAX).flatMap((client): Opened | [] => {
    const key = `${nodeOf(client)} ${packetOf(client.sent).to}`;
    if (!settings.has(key)) {
      const target = targetOf(cluster, d, client, names);
      const without = target && target.by !== 'Headless' ? 'unserved' : 'direct';
      settings.set(key, (target && settingOf(cluster, d, target)) ?? without);
    }
    const setting = settings.get(key)!;
    if (setting === 'direct') return { connection: client };
    const matched = matchedBy(client);
    if (setting === 'unserved')
      return modeOf(matched) ? [] : { connection: client, isUnserved: true };
    if (isOutdated(cluster, setting, matched)) return [];
    return requestOf(cluster, d, { client, all, setting });
  });
  // kube-proxy has the same address as a client on its node.
  const relayed = new Set(found.flatMap(({ dials = [] }) => dials));
  return found.filter(({ connection }) => !relayed.has(connection));
}

/** Returns the paths of those connections that went to Services. */
export function requestPaths(
  cluster: Cluster,
  root: number,
  sender?: string,
): readonly RequestPath[] {
  return openedBy(cluster, root, sender).flatMap(({ path }) => path ?? []);
}
