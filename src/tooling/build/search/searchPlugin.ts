import type { Plugin } from 'vite';
import { searchEntries } from './searchEntries.ts';

const MODULE = 'virtual:search-entries';

/** Serves everything that the search can find as a module, which is generated at build time. */
export function searchPlugin(): Plugin {
  return {
    name: 'search-entries',
    resolveId: (id) => (id === MODULE ? `\0${MODULE}` : undefined),
    load: (id) =>
      id === `\0${MODULE}`
        ? `export default JSON.parse(${JSON.stringify(JSON.stringify(searchEntries()))})`
        : undefined,
  };
}
