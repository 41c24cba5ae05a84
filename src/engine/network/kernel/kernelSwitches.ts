import { sysctlPath } from '../../shell/kernelParameters.ts';

/** The parameters of a node that affect its packets, with their fields in the kernel's state. All are on after a boot. */
export const KERNEL_SWITCHES = [
  { name: 'net.ipv4.ip_forward', field: 'ipForward' },
  { name: 'net.bridge.bridge-nf-call-iptables', field: 'bridgeNetfilter' },
] as const;

/** Returns the parameter that a file of `/proc/sys` sets, if it is one of them. */
export function switchAt(path: string) {
  return KERNEL_SWITCHES.find(({ name }) => sysctlPath(name) === path);
}
