import type { HtmlTagDescriptor, Plugin } from 'vite';

/** The fields used of an entry in the page's bundle. */
interface Output {
  readonly type: 'chunk' | 'asset';
  readonly fileName: string;
  readonly code?: string;
  readonly source?: string | Uint8Array;
  readonly isEntry?: boolean;
  readonly moduleIds?: readonly string[];
  readonly imports?: readonly string[];
  readonly viteMetadata?: { readonly importedCss: ReadonlySet<string> };
}

/** Returns the length of a built file. */
export function builtLength(o: Output): number {
  return (o.code ?? o.source ?? '').length;
}

/** Returns whether a file of the worker's build is one that the page imports too. */
export const isShared = (file: string): boolean => /\/shared(Exports|First|Second)-/.test(file);

/** Returns the chunk that holds a source file. */
export function chunkOf<Chunk extends Output>(source: string, chunks: readonly Chunk[]): Chunk {
  const found = chunks.find(({ moduleIds }) => moduleIds?.some((id) => id.endsWith(`/${source}`)));
  if (!found) throw new Error(`Code is preloaded by way of ${source}, which no longer exists.`);
  return found;
}

/** The source files with which a first command begins, in the terminal or in a script. */
const TERMINAL = ['terminal/Terminal.tsx', 'terminal/ScreenTerminal.tsx', 'terminal/runLine.ts'];

type Bundle = Readonly<Record<string, Output>>;

/** Returns the names of some files, and of the scripts and styles that they import. */
export function withImports(files: readonly Output[], bundle: Bundle): ReadonlySet<string> {
  const names = new Set(files.map((o) => o.fileName));
  for (const name of names) {
    const { imports = [], viteMetadata } = bundle[name] ?? {};
    for (const i of [...imports, ...(viteMetadata?.importedCss ?? [])]) names.add(i);
  }
  return names;
}

interface LateFiles {
  /** Scripts and styles of the page: those of the terminal, then the others, small files first. */
  readonly parts: readonly string[];
  readonly terminalCount: number;
  /** Scripts of workers. */
  readonly workers: readonly string[];
}

/** Lists what the first load leaves out. */
export function lateFiles(bundle: Bundle): LateFiles {
  const all = Object.values(bundle);
  const first = withImports(
    all.filter((o) => o.isEntry),
    bundle,
  );
  const forTerminal = withImports(
    TERMINAL.map((source) => chunkOf(source, all)),
    bundle,
  );
  const late = all
    .filter((o) => /\.(js|css)$/.test(o.fileName) && !first.has(o.fileName))
    .sort((a, b) => builtLength(a) - builtLength(b));
  const isWorker = (o: Output): boolean =>
    o.type === 'asset' && o.fileName.endsWith('.js') && !isShared(o.fileName);
  const parts = late.filter((o) => !isWorker(o)).map((o) => o.fileName);
  // The large ones keep the network busy while the small ones wait for their round trips.
  const terminal = parts.filter((name) => forTerminal.has(name) || isShared(name)).toReversed();
  return {
    parts: [...new Set([...terminal, ...parts])],
    terminalCount: terminal.length,
    workers: late.filter(isWorker).map((o) => o.fileName),
  };
}

/** Writes the list into the built page, as data that `moves/preload.ts` reads. */
export function lateFilesPlugin(): Plugin {
  return {
    name: 'late-files',
    apply: 'build',
    transformIndexHtml: {
      order: 'post',
      handler: (_, { bundle = {} }): HtmlTagDescriptor[] => [
        {
          tag: 'script',
          attrs: { type: 'application/json', id: 'late-files' },
          children: JSON.stringify(lateFiles(bundle as Record<string, Output>)),
          injectTo: 'body',
        },
      ],
    },
  };
}
