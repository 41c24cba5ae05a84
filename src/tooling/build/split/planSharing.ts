import type { Import } from '../moduleSyntax.ts';
import { syntaxOf } from '../moduleSyntax.ts';

/** What decides which code the page takes from the worker's downloads. */
interface Sources {
  readonly page: string;
  readonly worker: string;
  /** The page's parts that use much of the engine's code. */
  readonly users: readonly string[];
  readonly read: (file: string) => string;
}

/** The code that is downloaded once for both the page and the worker. */
export interface Sharing {
  readonly files: ReadonlySet<string>;
  /** The page's files, each with its imports of shared code. */
  readonly imports: ReadonlyMap<string, readonly Import[]>;
}

function reachable(from: readonly string[], next: (file: string) => readonly string[]) {
  const files = new Set(from);
  for (const file of files) for (const other of next(file)) files.add(other);
  return files;
}

/**
 * Finds the files and packages that both `users` and the worker import. The page keeps its own copy of
 * those that its first download needs, because that must not wait for the worker's.
 */
export function planSharing({ page, worker, users, read }: Sources): Sharing {
  const syntax = (file: string) => syntaxOf(read(file), file);
  const imported = (file: string) => syntax(file).staticSources;
  const loaded = (file: string) => syntax(file).dynamicSources;
  const first = reachable([page], imported);
  const ofWorker = reachable([worker], (file) => [...imported(file), ...loaded(file)]);
  const files = new Set([...reachable(users, imported)].filter((file) => ofWorker.has(file)));
  const packages = new Set([...files].flatMap((f) => syntax(f).packageImports).map((i) => i.file));
  const isTaken = (file: string): boolean =>
    packages.has(file) || (files.has(file) && !first.has(file));

  const imports = new Map<string, readonly Import[]>();
  reachable([page], (file) => {
    const { exportsClass, imports: sourceImports, packageImports } = syntax(file);
    if (files.has(file) && exportsClass)
      throw new Error(
        `The page would have two copies of the class in ${file}. Import that file statically, and only from code that loads late.`,
      );
    const named = first.has(file) ? [] : [...sourceImports, ...packageImports];
    const taken = named.filter((other) => isTaken(other.file));
    if (taken.length > 0) imports.set(file, taken);
    const own = imported(file).filter((other) => !taken.some((i) => i.file === other));
    return [...own, ...loaded(file)];
  });
  return { files, imports };
}
