/** The output and exit code of a shell command. */
export interface CommandResult {
  readonly output: string;
  readonly code: number;
}

/** Abandons a run of the program until a command has ended. */
export class PendingCommand extends Error {
  readonly command: string;
  readonly captures: boolean;

  constructor(command: string, captures: boolean) {
    super();
    this.command = command;
    this.captures = captures;
  }
}

/**
 * Records what a run reads and writes. An expression cannot wait for a command, so the run is
 * repeated after it, with the recorded results and without the writes that it has done.
 */
export class Journal {
  readonly entries: unknown[];
  #next = 0;

  constructor(entries: readonly unknown[]) {
    this.entries = [...entries];
  }

  /** Runs an action, or returns its result of an earlier run. */
  once<T>(action: () => T): T {
    if (this.#next === this.entries.length) this.entries.push(action() ?? null);
    return (this.entries[this.#next++] ?? undefined) as T;
  }

  /** Returns the result of a command. Throws `PendingCommand` when it has not run yet. */
  run(command: string, captures: boolean): CommandResult {
    return this.once(() => {
      throw new PendingCommand(command, captures);
    });
  }
}
