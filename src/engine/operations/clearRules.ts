import type { ClusterCommand } from '../api/ClusterCommand.ts';
import type { Machine } from '../machine/Machine.ts';
import { ipvsOf } from '../network/kernel/NodeRules.ts';
import type { Fabric } from '../network/path/Fabric.ts';

/** Returns why a kernel's rules cannot be cleared: only those of the iptables mode are all that it holds. */
export function clearRulesError(
  fabric: Fabric,
  { machine }: Extract<ClusterCommand, { do: 'clearRules' }>,
): string | undefined {
  const kernel = fabric.byName(machine)?.kernel;
  if (!kernel) return `no machine ${machine}`;
  const { rules, source } = kernel.state;
  if (source) return 'not modelled: clearing the rules in a preset cluster';
  if (!rules || (rules.mode === 'iptables' && !ipvsOf(rules))) return undefined;
  const what = ipvsOf(rules) ? 'while IPVS has virtual servers' : `of the ${rules.mode} mode`;
  return `not modelled: clearing the rules ${what}. A reboot clears everything`;
}

/** Deletes them. Tracked connections keep their translation. */
export function clearRules({ kernel: { kernel }, proxy }: Machine): void {
  kernel.deleteRules();
  if (proxy.up) proxy.proxier.onRulesCleared();
}
