import type { ProxyMode } from '../api/ProxyMode.ts';
import { iptablesLab } from './iptablesLab.ts';
import { ipvsLab } from './ipvsLab.ts';
import type { LabInput, LabRules } from './LabRules.ts';
import { nftablesLab } from './nftablesLab.ts';
import { userspaceLab } from './userspaceLab.ts';

const MAKERS: Readonly<Record<ProxyMode, (i: LabInput) => LabRules>> = {
  userspace: userspaceLab,
  iptables: iptablesLab,
  ipvs: ipvsLab,
  nftables: nftablesLab,
};

/** Returns the kernel rules that a mode of kube-proxy writes for these Services. */
export function rulesOfMode(mode: ProxyMode, input: LabInput): LabRules {
  return MAKERS[mode](input);
}
