import type { IptablesKernel, RuleEdit } from '../network/rules/iptables/IptablesKernel.ts';
import {
  editRules,
  EMPTY_KERNEL,
  ensureChain,
  ensureJump,
} from '../network/rules/iptables/IptablesKernel.ts';
import type { ProxiedPort } from '../network/rules/model/ProxyTracker.ts';
import { PORTAL_JUMPS, portalRules } from '../network/rules/userspace/portalRules.ts';
import { iptablesNetfilter } from '../network/netfilter/IptablesNetfilter.ts';
import type { LabInput, LabRules } from './LabRules.ts';

/** Assumes `--proxy-port-range=10000-65535`; the kernel's own range has only 28,232 ports. */
const FIRST_PORT = 10_000;

function withJumps(): IptablesKernel {
  let k: IptablesKernel = EMPTY_KERNEL;
  for (const j of PORTAL_JUMPS) {
    const to = j.rule.target.to === 'chain' ? j.rule.target.chain : '';
    k = ensureJump(ensureChain(k, j.table, to), j, j.at);
  }
  return k;
}

const made = new WeakMap<ProxiedPort, readonly RuleEdit[]>();

/** Returns a port's cached rules; its first position in a list determines its listening port. */
function editsOf(p: ProxiedPort, i: number, hostIP: string): readonly RuleEdit[] {
  let edits = made.get(p);
  if (!edits) {
    const rules = portalRules(p.port, FIRST_PORT + i, hostIP);
    made.set(p, (edits = rules.map((r): RuleEdit => ({ do: 'append', ...r }))));
  }
  return edits;
}

/** The portal rules of the userspace mode: two linear lists with a rule for each Service. */
export function userspaceLab({ config, ports }: LabInput): LabRules {
  const hostIP = config.nodeIPs.IPv4 ?? '';
  const edits = ports.flatMap((p, i) => editsOf(p, i, hostIP));
  const kernel = editRules(withJumps(), edits);
  return { mode: 'userspace', netfilter: iptablesNetfilter(kernel) };
}
