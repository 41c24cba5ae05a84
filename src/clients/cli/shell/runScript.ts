import { isOpen } from '../../terminal/isOpen.ts';
import type { Shell } from '../../terminal/Shell.ts';
import type { ShellIo } from '../../terminal/Workstation.ts';
import { withTimeout } from '../../library/createShell.ts';
import type { Driver } from '../../library/Driver.ts';

/** A shell with its cluster and its output. */
export interface ShellSession {
  readonly driver: Driver;
  readonly shell: Shell;
  readonly io: ShellIo;
}

/** Reads lines until they form a whole command. Returns undefined at the end of the input. */
export async function readCommand(
  readLine: (continues: boolean) => Promise<string | undefined>,
): Promise<string | undefined> {
  let command = await readLine(false);
  while (command !== undefined && isOpen(command)) {
    const line = await readLine(true);
    if (line === undefined) break;
    command += `\n${line}`;
  }
  return command;
}

/** Runs commands as they arrive and returns the exit code of the last one, as `sh` does. */
export async function runScript(
  { driver, shell, io }: ShellSession,
  lines: AsyncIterator<string, undefined>,
  timeoutUs: number,
): Promise<number> {
  const ask = async (): Promise<string | undefined> => (await lines.next()).value;
  let code = 0;
  while (!shell.exited) {
    const command = await readCommand(ask);
    if (command === undefined) break;
    if (/^\s*(#.*)?$/.test(command)) continue;
    const limit = /^\s*(wait|sleep) +\d[\w.]*\s*$/.test(command) ? Infinity : timeoutUs;
    code = await withTimeout(driver, limit, io, (signal) =>
      shell.run(command, { ...io, ask }, signal),
    );
  }
  return code;
}
