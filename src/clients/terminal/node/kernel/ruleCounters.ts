import { lineId } from '../../../../engine/network/kernel/lineId.ts';
import { TUNNEL_RULE } from '../../../../engine/network/kernel/tunnelRule.ts';
import type { Chains } from '../../../../engine/network/rules/iptables/IptablesKernel.ts';
import type { IptablesRule } from '../../../../engine/network/rules/iptables/IptablesRule.ts';
import type { KernelTables } from '../../../../protocol/networkAnswers.ts';

/** A SYN with Linux's options. It is the only packet whose size is known. */
const SYN_BYTES = 60;

function abbreviated(count: number): string {
  if (count <= 99_999) return `${count}`;
  const thousands = Math.round(count / 1000);
  return thousands <= 9999 ? `${thousands}K` : `${Math.round(thousands / 1000)}M`;
}

/** Returns the rules that jump to each chain. */
export function jumpsByChain(chains: Chains): ReadonlyMap<string, readonly IptablesRule[]> {
  const jumps = new Map(Object.keys(chains).map((name) => [name, [] as IptablesRule[]]));
  for (const rule of Object.values(chains).flat())
    if (rule.target.to === 'chain') jumps.get(rule.target.chain)?.push(rule);
  return jumps;
}

/** Returns a function that formats the columns `pkts` and `bytes` of a rule at a position in its chain. */
export function ruleCounters(table: string, chains: Chains, { matched }: KernelTables) {
  const jumps = jumpsByChain(chains);
  const seesOnlyTcp = ({ matches, chain }: IptablesRule): boolean => {
    const callers = jumps.get(chain) ?? [];
    if (matches.some((m) => 'protocol' in m && m.protocol === 'tcp')) return true;
    return callers.length > 0 && callers.every(seesOnlyTcp);
  };
  return (rule: IptablesRule, position: number): string => {
    const index = chains[rule.chain]![0] === TUNNEL_RULE ? position - 1 : position;
    const packets = matched[lineId(table, rule.chain, index)] ?? 0;
    const bytes = packets === 0 || seesOnlyTcp(rule) ? abbreviated(packets * SYN_BYTES) : '-';
    return `${abbreviated(packets).padStart(5)} ${bytes.padStart(5)} `;
  };
}
