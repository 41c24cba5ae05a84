import type { ProxyMode } from '../api/ProxyMode.ts';

/** The settings of kube-proxy's configuration file that a command can switch. */
export interface ProxyFile {
  readonly mode: ProxyMode;
  /** The ipvs scheduler; '' for rr. */
  readonly scheduler: string;
}

/** The schedulers of ipvs that are modelled. */
export const IPVS_SCHEDULERS = ['rr', 'wrr', 'lc', 'wlc', 'sh', 'dh', 'sed', 'nq', 'mh'];

/** The userspace mode needs a socket for each Service on each node. */
export const NO_USERSPACE = 'not modelled: kube-proxy mode userspace in a preset cluster';

/** Sets the mode and, when it is given, the scheduler. Other lines are kept. */
export function editProxyFile(text: string, mode: ProxyMode, scheduler?: string): string {
  const line = `mode: "${mode}"`;
  const edited = /^mode:/m.test(text)
    ? text.replace(/^mode:.*/m, line)
    : `${text.trimEnd()}\n${line}\n`;
  return scheduler ? edited.replace(/^( +scheduler:).*/m, `$1 "${scheduler}"`) : edited;
}
