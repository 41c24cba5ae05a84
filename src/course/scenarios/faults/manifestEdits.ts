import type { UsualFault } from './UsualFault.ts';

/** Returns the path of the manifest of a program of the control plane. */
export function manifestOf(program: string): string {
  return `/etc/kubernetes/manifests/${program}.yaml`;
}

/** Returns the commands that replace a text in a file of a control-plane node, and that put it back. */
export function replacing(
  file: string,
  right: string,
  wrong: string,
): Pick<UsualFault, 'on' | 'breaks' | 'mends'> {
  const edit = (from: string, to: string) => [`ssh {node} "sed -i 's#${from}#${to}#' ${file}"`];
  return { on: 'control-plane', breaks: edit(right, wrong), mends: edit(wrong, right) };
}

/** Returns the command that prints the log of a program's newest container, without the API. */
export function newestLog(program: string): string {
  return `ssh {node} 'crictl logs $(crictl ps -a -q --name ${program} | head -1)'`;
}
