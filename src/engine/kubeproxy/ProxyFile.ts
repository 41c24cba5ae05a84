import type { ProxyMode } from '../api/ProxyMode.ts';
import { IPVS_SCHEDULERS } from '../api/ProxyMode.ts';
import { decodeProxyConfig } from './start/decodeProxyConfig.ts';

/** The settings of kube-proxy's configuration file that a command can switch. */
export interface ProxyFile {
  readonly mode: ProxyMode;
  /** The ipvs scheduler; '' for rr. */
  readonly scheduler: string;
}

/** What a switch asks for. Without a scheduler, the file keeps its own. */
interface Wanted {
  readonly mode: ProxyMode;
  readonly scheduler?: string | undefined;
}

/** The userspace mode needs a socket for each Service on each node. */
export const NO_USERSPACE = 'not modelled: kube-proxy mode userspace in a preset cluster';

/** Returns the value of `ipvs.scheduler` if that scheduler is modelled, and otherwise ''. */
export function modelledScheduler(name: string | undefined): string {
  return IPVS_SCHEDULERS.find((s) => s === name) ?? '';
}

/** Replaces the first line that matches, or else adds lines at the end. */
function withLine(text: string, old: RegExp, line: string): string {
  return old.test(text) ? text.replace(old, line) : `${text.trimEnd()}\n${line}\n`;
}

function withScheduler(text: string, scheduler: string): string {
  const line = `scheduler: "${scheduler}"`;
  if (/^ +scheduler:/m.test(text)) return text.replace(/^( +)scheduler:.*/m, `$1${line}`);
  const indent = /^ipvs:.*\n( +)/m.exec(text)?.[1] ?? '  ';
  return withLine(text, /^ipvs:(?: +(?:null|\{\}))? *$/m, `ipvs:\n${indent}${line}`);
}

/** Sets the mode and, when it is given, the scheduler. Other lines are kept. */
export function editProxyFile(text: string, { mode, scheduler }: Wanted): string {
  const edited = withLine(text, /^mode:.*/m, `mode: "${mode}"`);
  return scheduler ? withScheduler(edited, scheduler) : edited;
}

/** Returns the settings of a file that has what a switch asks for, or else what is wrong with it. */
export function switchedFile(text: string, wanted: Wanted): ProxyFile | { readonly error: string } {
  const file = decodeProxyConfig(text);
  if ('error' in file) return file;
  const scheduler = modelledScheduler(file.values.get('ipvs.scheduler'));
  const isSwitched =
    file.values.get('mode') === wanted.mode && (wanted.scheduler ?? scheduler) === scheduler;
  return isSwitched ? { mode: wanted.mode, scheduler } : { error: 'the setting cannot be edited' };
}
