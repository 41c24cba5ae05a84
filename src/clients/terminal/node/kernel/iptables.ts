import { tablesOf } from '../../../../engine/network/kernel/NodeRules.ts';
import type { Chains } from '../../../../engine/network/rules/iptables/IptablesKernel.ts';
import {
  BUILT_IN,
  EMPTY_KERNEL,
  saveText,
} from '../../../../engine/network/rules/iptables/IptablesKernel.ts';
import { savedRule } from '../../../../engine/network/rules/iptables/ruleText.ts';
import { NotModelled, ToolError } from '../../../../engine/shell/ToolError.ts';
import { parseOptions } from '../../../../engine/shell/tools/options.ts';
import type { KernelReader } from './KernelReader.ts';
import { listedRule } from './listedRule.ts';
import { jumpsByChain, ruleCounters } from './ruleCounters.ts';
import { TUNNEL_RULE } from '../../../../engine/network/kernel/tunnelRule.ts';
import type { KernelTables } from '../../../../protocol/networkAnswers.ts';

const OPTIONS = 't|table= S|list-rules L|list n|numeric v|verbose w|wait line-numbers';
const COLUMNS = 'target     prot opt source               destination         ';
const VERBOSE_COLUMNS = ` pkts bytes ${COLUMNS.replace('opt', 'opt in     out    ')}`;

const UNCOUNTED = {
  nat: 'the counters of policies, and the bytes of rules that are not only for TCP',
  filter: "the counters of policies, and a connection's packets after its first",
};

function chainsOf({ rules, dropsTunnel }: KernelTables, table: 'nat' | 'filter'): Chains {
  const chains = tablesOf(rules)[table];
  if (table === 'nat' || !dropsTunnel) return chains;
  return { ...chains, INPUT: [TUNNEL_RULE, ...chains['INPUT']!] };
}

/** Returns the text of each table that is in use, or only of the `wanted` one. */
export function savedTables(tables: KernelTables, wanted?: string): readonly string[] {
  return (['nat', 'filter'] as const).flatMap((table) => {
    const chains = chainsOf(tables, table);
    const isShown = chains !== EMPTY_KERNEL[table] && table === (wanted ?? table);
    return isShown ? saveText(table, chains, false) : [];
  });
}

/** `iptables-save`. */
export const iptablesSave: KernelReader = (args, tables) =>
  savedTables(tables, parseOptions(args, 't|table=').value('t')).flatMap((text) =>
    text.trimEnd().split('\n'),
  );

/** `iptables -L` and `iptables -S`. */
export const iptables: KernelReader = (args, tables, note) => {
  const o = parseOptions(args, OPTIONS);
  const [wanted, ...rest] = o.operands;
  if (o.has('S') === o.has('L') || rest.length > 0)
    throw new NotModelled('commands other than -L [CHAIN] and -S [CHAIN]');
  const table = o.value('t') ?? 'filter';
  if (table !== 'nat' && table !== 'filter') throw new NotModelled(`the table ${table}`);
  const chains = chainsOf(tables, table);
  const builtIn = BUILT_IN[table];
  const names = [...new Set([...builtIn, ...Object.keys(chains).sort()])].filter(
    (name) => name === (wanted ?? name),
  );
  if (names.length === 0) throw new ToolError('No chain/target/match by that name.');
  if (o.has('S')) {
    if (o.has('v')) note('iptables: not modelled: the counters of -S; use -L -v');
    return [
      ...names.map((name) => (builtIn.includes(name) ? `-P ${name} ACCEPT` : `-N ${name}`)),
      ...names.flatMap((name) => chains[name]!.map((rule) => savedRule(rule, false))),
    ];
  }
  const jumps = jumpsByChain(chains);
  const counters = o.has('v') ? ruleCounters(table, chains, tables) : undefined;
  if (counters) note(`iptables: not modelled: ${UNCOUNTED[table]}`);
  const lines = names.flatMap((name) => [
    '',
    `Chain ${name} (${builtIn.includes(name) ? 'policy ACCEPT' : `${jumps.get(name)!.length} references`})`,
    ...[
      counters ? VERBOSE_COLUMNS : COLUMNS,
      ...chains[name]!.map((rule, i) => listedRule(rule, o.has('n'), counters?.(rule, i))),
    ].map((line, i) => (o.has('line-numbers') ? `${String(i || 'num').padEnd(4)} ${line}` : line)),
  ]);
  return lines.slice(1);
};
