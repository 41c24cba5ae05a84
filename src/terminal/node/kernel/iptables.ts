import { tablesOf } from '../../../engine/network/kernel/NodeRules.ts';
import type { Chains } from '../../../engine/network/rules/iptables/IptablesKernel.ts';
import { BUILT_IN } from '../../../engine/network/rules/iptables/IptablesKernel.ts';
import { savedRule } from '../../../engine/network/rules/iptables/ruleText.ts';
import { NotModelled, ToolError } from '../../../engine/shell/ToolError.ts';
import { parseOptions } from '../../../engine/shell/tools/options.ts';
import type { KernelReader } from './KernelReader.ts';
import { listedRule } from './listedRule.ts';

const OPTIONS = 't|table= S|list-rules L|list n|numeric v|verbose w|wait line-numbers';
const COLUMNS = 'target     prot opt source               destination         ';

function referenceCounts(chains: Chains): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const { target } of Object.values(chains).flat())
    if (target.to === 'chain') counts.set(target.chain, (counts.get(target.chain) ?? 0) + 1);
  return counts;
}

/** `iptables -L` and `iptables -S`. */
export const iptables: KernelReader = (args, { rules }) => {
  const o = parseOptions(args, OPTIONS);
  const [wanted, ...rest] = o.operands;
  if (o.has('S') === o.has('L') || rest.length > 0)
    throw new NotModelled('commands other than -L [CHAIN] and -S [CHAIN]');
  if (o.has('v') && o.has('L'))
    throw new NotModelled('option -v, the packet and byte counters; run the command without it');
  const table = o.value('t') ?? 'filter';
  if (table !== 'nat' && table !== 'filter') throw new NotModelled(`the table ${table}`);
  const chains = tablesOf(rules)[table];
  const builtIn = BUILT_IN[table];
  const names = [...new Set([...builtIn, ...Object.keys(chains).sort()])].filter(
    (name) => name === (wanted ?? name),
  );
  if (names.length === 0) throw new ToolError('No chain/target/match by that name.');
  if (o.has('S')) {
    return [
      ...names.map((name) => (builtIn.includes(name) ? `-P ${name} ACCEPT` : `-N ${name}`)),
      ...names.flatMap((name) => chains[name]!.map((rule) => savedRule(rule, false))),
    ];
  }
  const references = referenceCounts(chains);
  const lines = names.flatMap((name) => [
    '',
    `Chain ${name} (${builtIn.includes(name) ? 'policy ACCEPT' : `${references.get(name) ?? 0} references`})`,
    ...[COLUMNS, ...chains[name]!.map((rule) => listedRule(rule, o.has('n')))].map((line, i) =>
      o.has('line-numbers') ? `${String(i || 'num').padEnd(4)} ${line}` : line,
    ),
  ]);
  return lines.slice(1);
};
