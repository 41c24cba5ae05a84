import { escapeTerminal } from '../../../engine/api/print/escapeTerminal.ts';
import { TabWriter } from '../../../engine/go/tabWriter.ts';

/** Text at levels of indentation, laid out in columns. Models: kubectl pkg/describe PrefixWriter */
export class Writer {
  readonly #w = new TabWriter({ minWidth: 0, padding: 2 });
  readonly #base: number;
  #out = '';
  #raw = '';

  constructor(base = 0) {
    this.#base = base;
  }

  /** Writes `text`, indented by two spaces per level. The caller adds line ends. */
  write(level: number, text: string): void {
    const line = '  '.repeat(this.#base + level) + escapeTerminal(text);
    this.#raw += line;
    this.#w.write(line);
  }

  /** Writes a line `title:<tab>value`. */
  field(level: number, title: string, value: string | number | boolean): void {
    this.write(level, `${title}:\t${String(value)}\n`);
  }

  /** Lays out the pending text, so that later lines get their own columns. */
  flush(): void {
    this.#out += this.#w.flush();
  }

  /** Returns the raw text with its tabs, without column layout. */
  plain(): string {
    return this.#raw;
  }

  text(): string {
    this.flush();
    return this.#out;
  }
}
