import type { ProgramFailure } from '../../engine/startup/ProgramFailure.ts';
import { SECOND } from '../../engine/sim/time.ts';
import { bootDriver } from '../../clients/library/bootDriver.ts';
import { createShell, withTimeout } from '../../clients/library/createShell.ts';
import type { Driver } from '../../clients/library/Driver.ts';
import type { Shell } from '../../clients/terminal/Shell.ts';

const COMMAND_US = 600 * SECOND;

/** A terminal on a small cluster. Clusters of the same size are restored from one boot. */
export class TerminalLab {
  readonly driver: Driver;
  readonly #shell: Shell;

  constructor(controlPlanes = 1, nodes = 2) {
    this.driver = bootDriver({ controlPlanes, nodes });
    this.#shell = createShell(this.driver);
  }

  /** Runs a line. Returns both streams, and `[exit N]` after a failure. */
  async run(line: string): Promise<string> {
    let output = '';
    const add = (text: string): void => void (output += text);
    const io = { out: add, err: add, clear: () => undefined };
    const code = await withTimeout(this.driver, COMMAND_US, io, (signal) =>
      this.#shell.run(`${line}\n`, io, signal),
    );
    return code === 0 ? output : `${output}[exit ${code}]`;
  }

  /** Reads at growing intervals until the result is the wanted one or the time is over. Returns the last result. */
  async until<T>(
    read: () => T | Promise<T>,
    isWanted: (result: T) => boolean,
    seconds: number,
  ): Promise<T> {
    for (let waited = 0; ;) {
      const result = await read();
      if (isWanted(result) || waited >= seconds) return result;
      const step = Math.max(5, Math.floor(waited / 4));
      await this.run(`sleep ${step}`);
      waited += step;
    }
  }

  /** Ends the jobs of the terminal. One that watches would run the clock for ever. */
  close(): void {
    this.#shell.close();
  }

  /** The failures of all machines. */
  failures(): readonly ProgramFailure[] {
    return this.driver.run.cluster.runtimes.flatMap((r) => r.containerd.failures.list());
  }
}
