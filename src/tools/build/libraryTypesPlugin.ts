import { readFileSync } from 'node:fs';
import type { Plugin } from 'vite';

/** Emits the library's public types, which are declarations only, as `library.d.ts`. */
export function libraryTypesPlugin(): Plugin {
  return {
    name: 'library-types',
    generateBundle() {
      const source = readFileSync(new URL('../../library/api.ts', import.meta.url));
      this.emitFile({ type: 'asset', fileName: 'library.d.ts', source });
    },
  };
}
