import type { ProxyMode } from '../network/kernel/NodeRules.ts';

/** The settings that kube-proxy reads from its configuration file. */
export interface ProxyFile {
  readonly mode: ProxyMode;
  /** The ipvs scheduler; '' for rr. */
  readonly scheduler: string;
}

const MODES: readonly string[] = ['iptables', 'ipvs', 'nftables', 'userspace'];

/**
 * Reads `config.conf` of the ConfigMap kube-proxy. Reduced: mode and scheduler only, and a mode that
 * does not exist is iptables, where upstream refuses to start.
 * Models: pkg/proxy/apis/config KubeProxyConfiguration
 */
export function readProxyFile(text: string): ProxyFile {
  const mode = /^ *mode: *["']?(\w*)/m.exec(text)?.[1] ?? '';
  return {
    mode: MODES.includes(mode) ? (mode as ProxyMode) : 'iptables',
    scheduler: /^ *scheduler: *["']?(\w*)/m.exec(text)?.[1] ?? '',
  };
}

/** Sets the mode and, when it is given, the scheduler. Other lines are kept. */
export function editProxyFile(text: string, mode: ProxyMode, scheduler?: string): string {
  const line = `mode: "${mode}"`;
  const edited = /^mode:/m.test(text)
    ? text.replace(/^mode:.*/m, line)
    : `${text.trimEnd()}\n${line}\n`;
  return scheduler ? edited.replace(/^( +scheduler:).*/m, `$1 "${scheduler}"`) : edited;
}
