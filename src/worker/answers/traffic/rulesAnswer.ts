import { agentOn } from '../../../engine/addons/ebpfagent/EbpfAgentActor.ts';
import type { Cluster } from '../../../engine/Cluster.ts';
import type { Tuple } from '../../../engine/network/kernel/Conntrack.ts';
import { conntrackLine, secondsLeft } from '../../../engine/network/kernel/conntrackText.ts';
import { mapsTextOf, rulesTextOf } from '../../../engine/network/kernel/rulesText.ts';
import { mapsExplained, rulesExplained } from '../../../engine/network/kernel/rulesExplained.ts';
import type {
  ConnectionsAnswer,
  ExplainedGroup,
  KernelTables,
  RulesAnswer,
} from '../../../protocol/networkAnswers.ts';
import { rulesChange } from './rulesChange.ts';
import { syncRows } from './syncRows.ts';
import { byTuple } from '../../../engine/network/kernel/ConntrackTable.ts';
import type { Kernel } from '../../../engine/network/kernel/Kernel.ts';
import { firstRules } from '../../../engine/network/kernel/proxyRules/sourceRules.ts';
import type { ServiceMaps } from '../../../engine/network/rules/ebpf/ServiceMaps.ts';
import type { PMap } from '../../../engine/sim/PMap.ts';

/** Maximum number of connections returned. */
const ROWS_MAX = 500;

/** Number of Services whose rules are returned in a preset cluster. */
const SERVICES_MAX = 20;

/** Returns a kernel's rules; in a preset cluster those of the first Services. */
function shownRules({ rules, source }: Pick<Kernel['state'], 'rules' | 'source'>) {
  return source ? firstRules(source, SERVICES_MAX) : rules;
}

function omittedServices({ state }: Kernel): number {
  return Math.max(0, (state.source?.services.length ?? 0) - SERVICES_MAX);
}

function recordOf<V>(map: PMap<string, V>): Record<string, V> {
  return Object.fromEntries(map.keys().map((key) => [key, map.get(key)!]));
}

function wayOf(t: Tuple): string {
  return `${t.src}:${t.sport} > ${t.dst}:${t.dport}`;
}

type Proxy = Cluster['proxies'][number];

function byProxy({ state }: Kernel, { up, proxier }: Proxy) {
  const rules = shownRules(state);
  const { fullSyncs, partialSyncs, syncs, replaced, replacedSource, left } = proxier.state;
  const old = shownRules({ rules: replaced, source: replacedSource });
  return {
    hasLeftovers: rules !== null && left !== null,
    running: up,
    fullSyncs,
    partialSyncs,
    assumedServices: proxier.assumedServices,
    syncs: syncRows(syncs, proxier.config),
    change: rulesChange(old, rules, rulesTextOf),
  };
}

function byAgent(c: Cluster, i: number, maps: ServiceMaps) {
  const { name, ip } = c.machines[i]!;
  const { up, writer } = agentOn(c.sim, name)!;
  const { fullSyncs, partialSyncs, syncs, replaced = null } = writer.state;
  // An agent that has just started has replaced nothing yet.
  const old = syncs.length > 0 ? replaced : maps;
  return {
    hasLeftovers: c.kernels[i]!.kernel.mode !== undefined,
    running: up,
    fullSyncs,
    partialSyncs,
    assumedServices: 0,
    syncs: syncRows(syncs, c.proxies[i]!.proxier.config),
    change: rulesChange(old, maps, (each) => mapsTextOf(each, ip), ip),
  };
}

/** Returns the rules and maps in a node's kernel, or undefined if there is no such node. */
export function rulesAnswer(c: Cluster, node: string): RulesAnswer | undefined {
  const i = c.machines.findIndex((m) => m.name === node);
  const kernel = c.kernels[i]?.kernel;
  const proxy = c.proxies[i];
  if (!kernel || !proxy) return undefined;
  const { judged } = kernel.state;
  const rules = shownRules(kernel.state);
  const { maps } = kernel.ebpf.state;
  return {
    mode: kernel.dataplane ?? '',
    tables: [
      ...(maps ? mapsTextOf(maps, c.machines[i]!.ip) : []),
      ...(rules ? rulesTextOf(rules, kernel.loadOf) : []),
    ],
    omitted: omittedServices(kernel),
    ...(maps ? byAgent(c, i, maps) : byProxy(kernel, proxy)),
    matched: kernel.log.counts(),
    judged: judged.map(({ asked, sent, end, lines, decided }) => ({
      asked: wayOf(asked),
      sent: wayOf(sent),
      end,
      lines,
      decided,
    })),
  };
}

/** Returns a node's tracked connections, or undefined if there is no such node. */
export function connectionsAnswer(c: Cluster, node: string): ConnectionsAnswer | undefined {
  const i = c.machines.findIndex((m) => m.name === node);
  const kernel = c.kernels[i]?.kernel;
  if (!kernel) return undefined;
  const { now } = c.sim;
  const all = kernel.conntrack.list(now);
  const shown = all.slice(0, ROWS_MAX);
  const nameOf = c.proxies[i]!.proxier.serviceNames();
  const { conntrackMax, conntrackFull } = kernel.state;
  return {
    rows: shown.map((x) => ({
      protocol: x.original.protocol,
      state: x.state,
      service: nameOf(x.original),
      original: wayOf(x.original),
      reply: wayOf(x.reply),
      seconds: secondsLeft(x, now),
    })),
    count: all.length,
    max: conntrackMax,
    dropped: conntrackFull,
    text: shown.map((x) => `${conntrackLine(x, now)}\n`).join(''),
  };
}

/** Returns the maps and rules in a node's kernel line by line, each with what it does. */
export function explainedRules(c: Cluster, node: string): readonly ExplainedGroup[] {
  const i = c.machines.findIndex((m) => m.name === node);
  const kernel = c.kernels[i]?.kernel;
  const rules = kernel && shownRules(kernel.state);
  const groups = rules ? rulesExplained(rules) : [];
  const maps = kernel?.ebpf.state.maps;
  if (!maps) return groups;
  const left = groups.map((group) => ({ ...group, isLeftover: true as const }));
  return [...mapsExplained(maps, c.machines[i]!.ip), ...left];
}

/** Returns the data that the tools of a node print, or undefined if there is no such node. */
export function kernelTables(c: Cluster, node: string): KernelTables | undefined {
  const kernel = c.fabric.byName(node)?.kernel;
  if (!kernel) return undefined;
  const { now } = c.sim;
  const { ipvsTotals, recent, dropsTunnel } = kernel.state;
  return {
    now,
    rules: shownRules(kernel.state),
    omitted: omittedServices(kernel),
    connections: kernel.conntrack.list(now),
    virtualConnections: byTuple(kernel.conntrack.virtual(now)),
    ipvsTimeouts: kernel.ipvsTimeouts,
    totals: recordOf(ipvsTotals),
    recent: recordOf(recent),
    matched: kernel.log.counts(),
    dropsTunnel,
  };
}
