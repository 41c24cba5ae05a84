import type { ChildProcess } from 'node:child_process';
import { spawn } from 'node:child_process';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';

/** A program that a test started, and the first match of what it printed. */
export interface Running {
  readonly match: RegExpExecArray;
  readonly exited: Promise<unknown>;
  /** Ends it with all that it started. */
  stop(): Promise<void>;
}

/** Ends a program's whole process group, unless it has ended. */
function killGroup(child: ChildProcess): boolean {
  if (child.exitCode !== null || child.signalCode !== null || child.pid === undefined) return false;
  return process.kill(-child.pid, 'SIGKILL');
}

async function stopProgram(child: ChildProcess): Promise<void> {
  const ended = new Promise((resolve) => child.once('exit', resolve));
  if (killGroup(child)) await ended;
}

/**
 * Starts a program in a process group of its own; resolves once it has printed `until`, or has started
 * when that is empty.
 */
export function startProgram(
  program: string,
  args: readonly string[],
  until: RegExp,
  env: NodeJS.ProcessEnv = process.env,
): Promise<Running> {
  const child = spawn(program, args, { env, detached: true, stdio: ['ignore', 'pipe', 'pipe'] });
  // A test run that is interrupted leaves nothing behind.
  const kill = (): boolean => killGroup(child);
  process.once('exit', kill);
  child.once('exit', () => process.off('exit', kill));
  const exited = new Promise((resolve) => child.once('exit', resolve));
  let printed = '';
  return new Promise((resolve, reject) => {
    const read = (data: Buffer): void => {
      printed += data.toString();
      const match = until.exec(printed);
      if (match) resolve({ match, exited, stop: () => stopProgram(child) });
    };
    child.once('spawn', () => read(Buffer.of()));
    child.stdout.on('data', read);
    child.stderr.on('data', read);
    child.once('error', reject);
    child.once('exit', (code) => reject(new Error(`${program} ended with ${code}: ${printed}`)));
  });
}

/** A port of loopback that is free now. */
export async function freePort(): Promise<number> {
  const server = createServer();
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  await new Promise((resolve) => server.close(resolve));
  return port;
}
