import type { Import } from '../moduleSyntax.ts';
import { importStatement } from '../moduleSyntax.ts';

/** Writes the exports of the shared download, and the page's imports of them. */
export class SharedExports {
  /** The number under which each value is exported, by file and name. */
  readonly #numbers = new Map<string, number>();
  readonly #statements: string[] = [];

  constructor(imports: readonly Import[]) {
    for (const { file, names } of imports) {
      for (const name of names) {
        if (this.#numbers.has(`${file} ${name}`)) continue;
        const number = this.#numbers.size;
        this.#numbers.set(`${file} ${name}`, number);
        this.#statements.push(`export { ${name} as $${number} } from ${JSON.stringify(file)};`);
      }
    }
  }

  get code(): string {
    return this.#statements.join('');
  }

  /** Returns an import's statement, changed to take its values from `source`. */
  redirect({ file, names, localNames }: Import, source: string): string {
    const numbered = names.map((name) => `$${this.#numbers.get(`${file} ${name}`)}`);
    return importStatement({ file: source, names: numbered, localNames });
  }
}
