import type { Kind } from '../../api/Kind.ts';
import type { CommandLine } from '../cli/CommandLine.ts';
import type { Table } from '../../api/print/Table.ts';
import { TablePrinter } from '../../api/print/Table.ts';
import { TABLE_TABS, TabWriter } from '../../go/tabWriter.ts';
import { tableOptions } from './tableOptions.ts';

/** Writes the tables of `kubectl get`, with a blank line between kinds. Columns can only grow. */
export class TablesWriter {
  wrote = false;
  readonly #c: CommandLine;
  readonly #tabs = new TabWriter(TABLE_TABS);
  readonly #pending: { readonly kind: Kind; readonly table: Table }[] = [];
  #current: { readonly kind: Kind; readonly printer: TablePrinter } | undefined;
  #showsKinds = false;
  #separator = '';

  constructor(c: CommandLine) {
    this.#c = c;
  }

  add(kind: Kind, table: Table): void {
    this.#pending.push({ kind, table });
  }

  /** Writes the added tables. `expected` includes the kinds that are still to be read. */
  flush(expected: readonly { readonly kind: Kind }[] = this.#pending): void {
    this.#showsKinds ||= new Set(expected.map((t) => t.kind)).size > 1;
    for (const { kind, table } of this.#pending.splice(0)) {
      if (kind !== this.#current?.kind) {
        this.#write();
        this.#tabs.forgetWidths();
        if (this.wrote && !this.#c.flags.bool('no-headers')) this.#separator = '\n';
        const printer = new TablePrinter(tableOptions(this.#c, kind, this.#showsKinds));
        this.#current = { kind, printer };
      }
      this.#current.printer.print(table, this.#tabs);
    }
    this.#write();
  }

  #write(): void {
    const text = this.#tabs.flush();
    if (text === '') return;
    this.#c.env.out(this.#separator + text);
    this.#separator = '';
    this.wrote = true;
  }
}
