import type { Interface } from 'node:readline/promises';
import { createInterface } from 'node:readline/promises';
import type { Shell } from '../../terminal/Shell.ts';

/** Reads lines from the terminal, with history and completion. Lines typed ahead are queued. */
export class Keyboard {
  /** Is called for Ctrl-C. */
  onInterrupt: (() => void) | undefined;
  readonly #shell: Shell;
  #readline: Interface;
  /** Lines, and undefined for Ctrl-D. */
  readonly #queue: (string | undefined)[] = [];
  #wake: (() => void) | undefined;
  #closed = false;

  constructor(shell: Shell) {
    this.#shell = shell;
    this.#readline = this.#open();
  }

  /** Returns the next line; undefined after Ctrl-D or the signal. */
  async read(prompt: string, signal: AbortSignal): Promise<string | undefined> {
    if (this.#queue.length === 0 && !this.#closed && !signal.aborted) {
      this.#readline.setPrompt(prompt);
      if (prompt !== '') this.#readline.prompt(true);
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
        signal.onabort = () => resolve();
      });
      this.#readline.setPrompt('');
    }
    return signal.aborted ? undefined : this.#queue.shift();
  }

  close(): void {
    this.#closed = true;
    this.#readline.close();
  }

  #push(line: string | undefined): void {
    this.#queue.push(line);
    this.#wake?.();
  }

  #open(): Interface {
    const readline = createInterface({
      input: process.stdin,
      output: process.stdout,
      prompt: '',
      history: this.#shell.history.toReversed(),
      historySize: 1000,
      completer: async (line: string): Promise<[string[], string]> => {
        const { words, typed } = await this.#shell.complete(line);
        return [words.map((w) => (words.length > 1 || /[=/]$/.test(w) ? w : `${w} `)), typed];
      },
    });
    readline.on('line', (line) => this.#push(line));
    readline.on('close', () => {
      // Ctrl-D closes readline, but may only end the input of one program.
      this.#closed ||= !process.stdin.readable;
      if (!this.#closed) this.#readline = this.#open();
      this.#push(undefined);
    });
    readline.on('SIGINT', () => {
      this.#queue.length = 0;
      for (const name of ['e', 'u']) readline.write(null, { ctrl: true, name });
      process.stdout.write('^C\n');
      this.onInterrupt?.();
    });
    return readline;
  }
}
