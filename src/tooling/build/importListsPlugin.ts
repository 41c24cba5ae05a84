import type { Plugin } from 'vite';

/** The line in which Vite names all files that a script's `import()`s need. */
const TABLE = /^const __vite__mapDeps=.*?(\[".*"\]).*\n/;
/** The files of one `import()`, as indexes into that table. The imported one is the first. */
const LIST = /__vite__mapDeps\((\[[\d,]+\])\)/g;
const IMPORT = /\bimport\(["`](\.\/[^"`]+)["`]\)/g;
const HASH = /-([\w-]{8})(?=\.(?:js|css)$)/;

/** Returns the distances between a list's files. The first file and the stylesheets keep their order. */
function stepsOf([first, ...others]: readonly string[], files: readonly string[]): number[] {
  const styles = others.filter((file) => file.endsWith('.css'));
  const rest = files.filter((file) => others.includes(file) && !styles.includes(file));
  const indexes = [first!, ...rest, ...styles].map((file) => files.indexOf(file));
  return indexes.map((index, at) => index - (indexes[at - 1] ?? 0));
}

/** Returns the declaration of `__filesOf`, which returns a list by its index. */
function declareLists(lists: readonly (readonly string[])[]): string {
  const files = [...new Set(lists.flat())];
  // Random letters between the names would make gzip worse at both.
  const names = files.map((file) => file.replace(HASH, '*')).join(' ');
  const hashes = files.map((file) => HASH.exec(file)?.[1] ?? '').join('');
  const data = JSON.stringify([names, hashes, lists.map((list) => stepsOf(list, files))]);
  return `const __filesOf=(([names,hashes,lists],at=0)=>{const files=names.replaceAll("*",()=>"-"+hashes.slice(at,at+=8)).split(" ");return(list,index=0)=>lists[list].map(step=>files[index+=step])})(${data});\n`;
}

/** Rewrites a built script, so that it names each late file once and its lists of files compress well. */
export function packImportLists(code: string): string {
  const table = TABLE.exec(code);
  if (!table) throw new Error("Vite's table of files has another form");
  const files = JSON.parse(table[1]!) as readonly string[];
  const written = [...new Set([...code.matchAll(LIST)].map((found) => found[1]!))];
  const lists = written.map((list) => (JSON.parse(list) as number[]).map((at) => files[at]!));
  const rest = code
    .slice(table[0].length)
    .replace(LIST, (_, list: string) => `__filesOf(${written.indexOf(list)})`)
    .replace(IMPORT, (call, file: string) => {
      const list = lists.findIndex(([first]) => first === file);
      return list < 0 ? call : `import(__filesOf(${list})[0])`;
    });
  if (rest.includes('__vite__mapDeps')) throw new Error("Vite's lists of files have another form");
  return declareLists(lists) + rest;
}

/** Packs the lists of late files in the page's first script. Each `import()` requests the same files as before. */
export function importListsPlugin(): Plugin {
  return {
    name: 'import-lists',
    apply: 'build',
    generateBundle: {
      // Vite writes the lists in its own `generateBundle`.
      order: 'post',
      handler(_, bundle) {
        for (const file of Object.values(bundle))
          if (file.type === 'chunk' && file.isEntry) file.code = packImportLists(file.code);
      },
    },
  };
}
