import type { Shell } from './Shell.ts';

/** A command line's output and exit code. */
export interface LineResult {
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number;
}

/** Runs one command line to its end in a shell; `kubectl` may be left out. */
export async function runLine(line: string, shell: Shell): Promise<LineResult> {
  let stdout = '';
  let stderr = '';
  const io = {
    out: (text: string) => void (stdout += text),
    err: (text: string) => void (stderr += text),
    clear: () => undefined,
  };
  const input = /^\s*(kubectl|k|minikube|help)\b/.test(line) ? line : `kubectl ${line}`;
  const exitCode = await shell.run(input, io, new AbortController().signal);
  return { stdout, stderr, exitCode };
}
