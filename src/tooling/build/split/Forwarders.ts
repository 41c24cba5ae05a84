import type { Import } from '../moduleSyntax.ts';
import { importStatement } from '../moduleSyntax.ts';

/** The prefix of generated modules. Alone it names the table of late functions. */
const PREFIX = '\0late:';
const IMPORT_TABLE = `import { $late, $missing } from ${JSON.stringify(PREFIX)};`;
const TABLE = `export const $late = [];
export function $missing(name) {
  throw new Error(name + " was called before the worker's second download had arrived");
}`;

/**
 * Writes the code that joins the worker's downloads. An early file imports a forwarder in place of
 * each late function. It calls the function through a table, which the later downloads fill.
 */
export class Forwarders {
  readonly #functions: { readonly file: string; readonly name: string }[] = [];

  constructor(imports: readonly Pick<Import, 'file' | 'names'>[]) {
    for (const { file, names } of imports) {
      for (const name of names) {
        if (!this.#functions.some((known) => known.file === file && known.name === name))
          this.#functions.push({ file, name });
      }
    }
  }

  /** Returns an import's statement, changed to import the forwarders. */
  redirect(late: Import): string {
    return importStatement({ ...late, file: PREFIX + late.file });
  }

  /** Returns the code of a generated module. */
  moduleCode(id: string): string {
    if (id === PREFIX) return TABLE;
    const forwarders = this.#functions.map(({ file, name }, index) =>
      PREFIX + file === id
        ? `export function ${name}(...args) { return ($late[${index}] ?? $missing('${name}'))(...args); }`
        : '',
    );
    return IMPORT_TABLE + forwarders.join('');
  }

  /** Returns the code that fills the table with the functions of some files. */
  fillingCode(isWanted: (file: string) => boolean): string {
    const entries = this.#functions.map(({ file, name }, index) =>
      isWanted(file)
        ? `import { ${name} as $${index} } from ${JSON.stringify(file)}; $late[${index}] = $${index};`
        : '',
    );
    return IMPORT_TABLE + entries.join('');
  }
}
