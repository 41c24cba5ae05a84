import type { Cluster } from '../engine/Cluster.ts';
import type { Tuple } from '../engine/network/kernel/Conntrack.ts';
import { conntrackLine, secondsLeft } from '../engine/network/kernel/conntrackText.ts';
import { rulesTextOf } from '../engine/network/kernel/rulesText.ts';
import { rulesExplained } from '../engine/network/kernel/rulesExplained.ts';
import type { ConnectionsAnswer, ExplainedGroup, RulesAnswer } from '../protocol/networkAnswers.ts';
import { rulesChange } from './rulesChange.ts';
import { syncRows } from './syncRows.ts';

/** Maximum number of connections returned. */
const ROWS_MAX = 500;

function wayOf(t: Tuple): string {
  return `${t.src}:${t.sport} > ${t.dst}:${t.dport}`;
}

/** Returns the rules in a node's kernel, or undefined if there is no such node. */
export function rulesAnswer(c: Cluster, node: string): RulesAnswer | undefined {
  const i = c.machines.findIndex((m) => m.name === node);
  const kernel = c.kernels[i]?.kernel;
  const proxy = c.proxies[i];
  if (!kernel || !proxy) return undefined;
  const { rules, matched, judged } = kernel.state;
  const { fullSyncs, partialSyncs, syncs, replaced } = proxy.proxier.state;
  const counts: Record<string, number> = {};
  matched.forEach((n, id) => void (counts[id] = n));
  return {
    mode: rules?.mode ?? '',
    tables: rules ? rulesTextOf(rules) : [],
    running: proxy.up,
    fullSyncs,
    partialSyncs,
    syncs: syncRows(syncs, proxy.proxier.config),
    change: rulesChange(replaced, rules),
    matched: counts,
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
  const rules = c.kernels[i]?.kernel.state.rules;
  return rules ? rulesExplained(rules) : [];
}
