import type { FileRead } from '../../../engine/api/ClusterCommand.ts';
import type { Shell } from '../../../clients/terminal/Shell.ts';
import { beginReading } from '../../base/session/fileReads.ts';

/** Follows the files that the lines of one shell read. Their content can outlast a line in a variable or a job. */
export class ShellReads {
  readonly #shell: Shell;
  /** The files whose content may be in the shell's memory. */
  #held: readonly FileRead[] = [];
  /** Ends the reading of the last line, if that has left jobs behind. */
  #endJobs: (() => readonly FileRead[]) | undefined;

  constructor(shell: Shell) {
    this.#shell = shell;
  }

  /** Starts a line, and returns the function that ends it. */
  begin(line: string): () => void {
    const memory = this.#shell.memory();
    const ofJobs = this.#endJobs?.() ?? [];
    const end = beginReading(line, [...this.#held, ...(this.#shell.hasJobs ? ofJobs : [])]);
    this.#endJobs = undefined;
    return () => {
      const reads = end();
      if (this.#shell.memory() !== memory) this.#held = reads;
      if (this.#shell.hasJobs) this.#endJobs = beginReading(line, reads);
    };
  }

  /** Call it when the shell is closed. */
  close(): void {
    this.#endJobs?.();
  }
}
