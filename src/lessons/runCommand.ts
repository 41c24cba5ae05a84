import type { Transport } from '../kubectl/client/Transport.ts';
import { Shell } from '../terminal/Shell.ts';

/** Whether a command, step or request succeeded, and what it printed. */
export interface Outcome {
  readonly ok: boolean;
  readonly output: string;
}

const OUTPUT_MAX = 20_000;

/** Runs a command line in a new shell, which has no access to the visitor's files and other clusters. */
export async function runCommand(
  line: string,
  transport: Transport,
  signal: AbortSignal,
): Promise<Outcome> {
  let output = '';
  const write = (text: string): void => void (output = (output + text).slice(0, OUTPUT_MAX));
  const io = { out: write, err: write, clear: () => undefined };
  const shell = new Shell(transport);
  try {
    const code = await shell.run(line, io, signal);
    return { ok: code === 0, output: output.trim() };
  } finally {
    shell.close();
  }
}
