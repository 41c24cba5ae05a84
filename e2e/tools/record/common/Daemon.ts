import type { ChildProcess } from 'node:child_process';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, openSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';

const START_MS_MAX = 180_000;

/** A program that runs in the background and writes its output to a file. */
export class Daemon {
  readonly #child: ChildProcess;
  readonly #ended: Promise<unknown>;
  readonly #log: string;

  constructor(file: string, args: readonly string[], log: string, env: NodeJS.ProcessEnv = {}) {
    const output = openSync(log, 'a');
    this.#log = log;
    this.#child = spawn(file, args, {
      stdio: ['ignore', output, output],
      env: { ...process.env, ...env },
    });
    this.#ended = once(this.#child, 'exit');
    closeSync(output);
  }

  /** Waits until `isReady` holds; a check that throws counts as not ready. */
  async until(isReady: () => Promise<boolean>): Promise<void> {
    const end = Date.now() + START_MS_MAX;
    while (!(await isReady().catch(() => false))) {
      if (this.#child.exitCode !== null || Date.now() > end)
        throw new Error(`A program did not become ready; see ${this.#log}`);
      await sleep(250);
    }
  }

  async stop(signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    this.#child.kill(signal);
    await this.#ended;
  }
}
