import { copyFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Plugin } from 'vite';
import type * as api from '../../clients/library/api.ts';

/** Writes the library's types and a snapshot of its default cluster, which `bootDriver.ts` reads. */
export function libraryPlugin(): Plugin {
  return {
    name: 'library',
    async writeBundle({ dir = '' }, bundle) {
      if (!bundle['library.js']) return;
      copyFileSync(
        new URL('../../clients/library/api.ts', import.meta.url),
        join(dir, 'library.d.ts'),
      );
      const library = (await import(pathToFileURL(join(dir, 'library.js')).href)) as typeof api;
      const cluster = await library.createCluster();
      writeFileSync(join(dir, 'booted-1-3-3.snapshot'), await cluster.snapshot());
    },
  };
}
