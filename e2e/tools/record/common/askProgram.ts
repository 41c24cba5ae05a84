import { spawnSync } from 'node:child_process';

/** Runs a command with JSON as its input, and returns the JSON that it prints. */
export function askProgram([file = '', ...args]: readonly string[], input: unknown): unknown {
  const { status, stdout, stderr } = spawnSync(file, args, {
    input: JSON.stringify(input),
    encoding: 'utf8',
    maxBuffer: 2 ** 28,
  });
  if (status !== 0) throw new Error(stderr.slice(-3000));
  return JSON.parse(stdout);
}
