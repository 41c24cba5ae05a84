import { FRESH_KERNEL } from '../network/rules/iptables/IptablesKernel.ts';
import { applyIptables, syncIptables } from '../network/rules/iptables/syncIptables.ts';
import { iptablesNetfilter } from '../network/netfilter/IptablesNetfilter.ts';
import type { LabInput, LabRules } from './LabRules.ts';

/** Above this number of endpoints, comments in endpoint rules are omitted. */
const LARGE = 1000;

/** The tables of the iptables mode: all of KUBE-SERVICES, and the chains of the served Services. */
export function iptablesLab({ config, ports, served }: LabInput): LabRules {
  const written = new Set(served.map((p) => p.port.service));
  const endpoints = ports.reduce((n, p) => n + p.endpoints.length, 0);
  const sync = syncIptables(
    {
      config,
      family: 'IPv4',
      ports,
      changed: (service) => written.has(service),
      full: false,
      large: endpoints > LARGE,
      cleanUp: false,
    },
    FRESH_KERNEL,
  );
  const kernel = applyIptables(FRESH_KERNEL, sync, true);
  return { mode: 'iptables', netfilter: iptablesNetfilter(kernel) };
}
