import { eitherSignal } from './eitherSignal.ts';
import type { Shell } from './Shell.ts';
import type { ShellIo } from './Workstation.ts';

/** A command line's output and exit code. */
export interface LineResult {
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number;
}

/** Runs a command with a signal that can end it, and returns its exit code. */
type Supervisor = (io: ShellIo, run: (signal: AbortSignal) => Promise<number>) => Promise<number>;

/** A command that prints more is ended. The JSON of 20,000 Pods fits. */
const OUTPUT_MAX = { lines: 10_000_000, characters: 250_000_000 };

/** The exit code of a program whose reader has left. */
const BROKEN_PIPE = 141;

function countLines(text: string): number {
  let count = 0;
  for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) count++;
  return count;
}

/** Runs one command line to its end in a shell; `kubectl` may be left out. */
export async function runLine(
  line: string,
  shell: Pick<Shell, 'run'>,
  supervise: Supervisor = (_, run) => run(new AbortController().signal),
): Promise<LineResult> {
  const output = { stdout: '', stderr: '' };
  const flood = new AbortController();
  let lines = 0;
  const collect = (stream: keyof typeof output) => (text: string) => {
    if (flood.signal.aborted) return;
    output[stream] += text;
    lines += countLines(text);
    const characters = output.stdout.length + output.stderr.length;
    if (lines > OUTPUT_MAX.lines || characters > OUTPUT_MAX.characters) flood.abort();
  };
  const io = { out: collect('stdout'), err: collect('stderr'), clear: () => undefined };
  const isWhole = /^\s*(kubectl|k|minikube|image|help)\b/.test(line);
  const input = isWhole ? line : `kubectl ${line.trimStart()}`;
  const exitCode = await supervise(io, (signal) =>
    shell.run(input, io, eitherSignal(signal, flood.signal)),
  );
  if (!flood.signal.aborted) return { ...output, exitCode };
  const stderr = `${output.stderr}kubarium: interrupted after 10 million lines or 250 million characters of output\n`;
  return { ...output, stderr, exitCode: BROKEN_PIPE };
}
