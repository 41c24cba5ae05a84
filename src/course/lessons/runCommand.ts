import type { Downloads } from '../../clients/download/Downloads.ts';
import type { LocalPorts } from '../../clients/kubectl/client/LocalPorts.ts';
import type { Transport } from '../../clients/kubectl/client/Transport.ts';
import type { SendOrder } from '../../protocol/orders.ts';
import type { ShellFiles } from '../../clients/terminal/HomeFiles.ts';

/** Whether a command, step or request succeeded, and what it printed. */
export interface Outcome {
  readonly ok: boolean;
  readonly output: string;
}

/** What a command reaches: the API, the machines, and the lesson's folder. */
export interface Reach {
  readonly transport: Transport;
  readonly order: SendOrder;
  readonly files?: ShellFiles | undefined;
  readonly downloads?: Downloads | undefined;
  readonly onForwards?: LocalPorts['onForwards'];
}

const OUTPUT_MAX = 1_000_000;

/** The shell is a large download, and a lesson can be shown before it has arrived. */
export const loadShell = () => import('../../clients/terminal/Shell.ts');

/** Returns whether a part of a file has a step or a check with a command line. */
export function runsCommands(part: unknown): boolean {
  if (typeof part !== 'object' || part === null) return false;
  return ('run' in part && Boolean(part.run)) || Object.values(part).some(runsCommands);
}

/** Runs a command line in a new shell, which has no access to the visitor's own files and other clusters. */
export async function runCommand(
  line: string,
  { transport, order, files, downloads, onForwards }: Reach,
  signal: AbortSignal,
): Promise<Outcome & { readonly isCut: boolean }> {
  const { Shell } = await loadShell();
  let output = '';
  const write = (text: string): void => void (output.length <= OUTPUT_MAX && (output += text));
  const io = { out: write, err: write, clear: () => undefined };
  const shell = new Shell(transport, { order, downloads, onForwards, ...(files && { files }) });
  try {
    const code = await shell.run(line, io, signal);
    return { ok: code === 0, output: output.trim(), isCut: output.length > OUTPUT_MAX };
  } finally {
    shell.close();
  }
}
