import type { Import } from '../moduleSyntax.ts';
import { syntaxOf } from '../moduleSyntax.ts';

/** What decides where the worker's code is split. */
interface Sources {
  readonly entry: string;
  readonly read: (file: string) => string;
  /** Whether a function of `file` may be called by `importer` before the second download. */
  readonly mayCall: (importer: string, file: string) => boolean;
}

/**
 * Returns the files of the first download, each with its imports from the second. A file is late if
 * the early files import only functions from it, and call none. A constant or a class makes it early,
 * because nothing can stand in for those.
 */
export function planSplit({ entry, read, mayCall }: Sources): Map<string, readonly Import[]> {
  const early = new Map([[entry, syntaxOf(read(entry), entry).imports]]);
  for (const [importer, imports] of early) {
    for (const { file, names } of imports) {
      if (early.has(file)) continue;
      const syntax = syntaxOf(read(file), file);
      if (mayCall(importer, file) || names.some((name) => !syntax.functions.includes(name)))
        early.set(file, syntax.imports);
    }
  }
  const isLate = ({ file }: Import): boolean => !early.has(file);
  return new Map([...early].map(([file, imports]) => [file, imports.filter(isLate)]));
}
