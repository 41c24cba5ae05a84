import { basename } from 'node:path';
import type { Plugin } from 'vite';

/**
 * Adds the indirect imports of a worker's entry to its own. A worker has no preload links, and
 * would request such a file only after the one that imports it has arrived.
 */
export function hoistImportsPlugin(): Plugin {
  return {
    name: 'hoist-imports',
    renderChunk(code, { isEntry, imports }, _, { chunks }) {
      if (!isEntry) return null;
      const all = new Set(imports);
      for (const name of all) for (const other of chunks[name]?.imports ?? []) all.add(other);
      const indirect = [...all].filter((name) => !imports.includes(name));
      return indirect.map((name) => `import './${basename(name)}';\n`).join('') + code;
    },
  };
}
