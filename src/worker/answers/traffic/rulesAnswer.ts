import type { Cluster } from '../../../engine/Cluster.ts';
import type { Tuple } from '../../../engine/network/kernel/Conntrack.ts';
import { conntrackLine, secondsLeft } from '../../../engine/network/kernel/conntrackText.ts';
import { rulesTextOf } from '../../../engine/network/kernel/rulesText.ts';
import { rulesExplained } from '../../../engine/network/kernel/rulesExplained.ts';
import type {
  ConnectionsAnswer,
  ExplainedGroup,
  KernelTables,
  RulesAnswer,
} from '../../../protocol/networkAnswers.ts';
import { rulesChange } from './rulesChange.ts';
import { syncRows } from './syncRows.ts';
import type { Kernel } from '../../../engine/network/kernel/Kernel.ts';
import { firstRules } from '../../../engine/network/kernel/proxyRules/sourceRules.ts';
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

/** Returns the rules in a node's kernel, or undefined if there is no such node. */
export function rulesAnswer(c: Cluster, node: string): RulesAnswer | undefined {
  const i = c.machines.findIndex((m) => m.name === node);
  const kernel = c.kernels[i]?.kernel;
  const proxy = c.proxies[i];
  if (!kernel || !proxy) return undefined;
  const { judged } = kernel.state;
  const rules = shownRules(kernel.state);
  const { fullSyncs, partialSyncs, syncs, replaced, replacedSource, left } = proxy.proxier.state;
  return {
    mode: rules?.mode ?? '',
    tables: rules ? rulesTextOf(rules, kernel.loadOf) : [],
    omitted: omittedServices(kernel),
    hasLeftovers: rules !== null && left !== null,
    running: proxy.up,
    fullSyncs,
    partialSyncs,
    syncs: syncRows(syncs, proxy.proxier.config),
    change: rulesChange(shownRules({ rules: replaced, source: replacedSource }), rules),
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

/** Returns the rules in a node's kernel line by line, each with what it does. */
export function explainedRules(c: Cluster, node: string): readonly ExplainedGroup[] {
  const i = c.machines.findIndex((m) => m.name === node);
  const rules = c.kernels[i] && shownRules(c.kernels[i].kernel.state);
  return rules ? rulesExplained(rules) : [];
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
    totals: recordOf(ipvsTotals),
    recent: recordOf(recent),
    matched: kernel.log.counts(),
    dropsTunnel,
  };
}
