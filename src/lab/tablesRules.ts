import type { IptablesKernel } from '../engine/kubeproxy/rules/iptables/IptablesKernel.ts';
import type {
  IptablesRule,
  IptablesTable,
} from '../engine/kubeproxy/rules/iptables/IptablesRule.ts';
import { savedRule } from '../engine/kubeproxy/rules/iptables/ruleText.ts';
import type { RuleHit } from '../engine/network/netfilter/Netfilter.ts';
import type { LabLine, LabSaid } from './LabRules.ts';

/** Lines that are shown before and behind the one that decided. */
const BESIDE = 1;

function chainOf(k: IptablesKernel, hit: RuleHit): readonly IptablesRule[] {
  return k[hit.table as IptablesTable][hit.chain] ?? [];
}

/** Describes the effect of an `iptables` rule on a packet. */
export function saidOfRule(k: IptablesKernel, hit: RuleHit): LabSaid | undefined {
  const rules = chainOf(k, hit);
  const { matches, target } = rules[hit.index]!;
  const at = { n: hit.index + 1, of: rules.length };
  switch (target.to) {
    case 'REJECT':
    case 'DROP':
      return { id: 'refused', params: at };
    case 'DNAT':
      return { id: 'dnat', params: { to: `${target.ip}:${target.port}` } };
    case 'REDIRECT':
      return { id: 'redirect', params: { ...at, port: target.port } };
    case 'ACCEPT': {
      const set = matches.find((m) => m.is === 'set');
      return set?.is === 'set' ? { id: 'set', params: { set: set.name } } : undefined;
    }
    case 'chain':
      if (target.chain.startsWith('KUBE-SEP-')) {
        const ways = rules.filter(
          (r) => r.target.to === 'chain' && r.target.chain.startsWith('KUBE-SEP-'),
        );
        return {
          id: 'random',
          params: { n: ways.indexOf(rules[hit.index]!) + 1, of: ways.length },
        };
      }
      return /^KUBE-(SVC-|SVL-|EXT-|NODEPORTS$)/.test(target.chain)
        ? { id: 'list', params: at }
        : undefined;
    default:
      return undefined;
  }
}

/** A rule of `iptables` between its neighbours, as `iptables-save` prints them. */
export function aroundRule(k: IptablesKernel, hit: RuleHit): readonly LabLine[] {
  const first = Math.max(0, hit.index - BESIDE);
  return chainOf(k, hit)
    .slice(first, hit.index + BESIDE + 1)
    .map((r, i) => ({ text: savedRule(r, false), lit: first + i === hit.index }));
}
