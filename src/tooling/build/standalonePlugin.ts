import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import type { Plugin, Rolldown } from 'vite';
import { minify, transformWithOxc } from 'vite';

/** Files of `public` that the page loads. */
const PUBLIC_FILES = ['favicon.svg', 'plainWords.js'];

/** Defines `<kubarium-cluster>`, which the manual also needs offline. */
const EMBED_SCRIPT = 'embed.js';

/** Fonts for rare Hangul syllables, several MB, are stored with their first use. */
const STORED_ON_USE = /^assets\/(?!kubarium-).*\.woff2?$/;

/** Compiles a file of `src/site/standalone` to a classic script without global names. */
export async function compileStandalone(name: string, prelude = ''): Promise<string> {
  const source = readFileSync(new URL(`../../site/standalone/${name}`, import.meta.url), 'utf8');
  const { code } = await transformWithOxc(source, name, { sourceType: 'script' });
  return (await minify('script.js', `(() => {${prelude}\n${code}\n})();`)).code;
}

/** Emits the scripts that have fixed names beside `index.html`. */
export function standalonePlugin(): Plugin {
  return {
    name: 'standalone',
    apply: 'build',
    generateBundle: {
      order: 'post',
      async handler(_, bundle) {
        const assets = Object.keys(bundle).filter(
          (f) => f.startsWith('assets/') && !STORED_ON_USE.test(f),
        );
        const index = bundle['index.html'];
        const hash = createHash('sha256').update(index?.type === 'asset' ? index.source : '');
        const pages = Object.keys(bundle).filter((f) => f.endsWith('.html') && f !== 'index.html');
        for (const page of pages) hash.update((bundle[page] as Rolldown.OutputAsset).source);
        const build = {
          version: hash.digest('hex').slice(0, 12),
          entry: Object.values(bundle).find((o) => o.type === 'chunk' && o.isEntry)!.fileName,
          files: [...PUBLIC_FILES, EMBED_SCRIPT, ...assets.sort()],
          pages,
          onUse: Object.keys(bundle).filter((f) => STORED_ON_USE.test(f)),
        };
        const source = await compileStandalone(
          'serviceWorker.ts',
          `const BUILD = ${JSON.stringify(build)};`,
        );
        this.emitFile({ type: 'asset', fileName: 'sw.js', source });
        this.emitFile({
          type: 'asset',
          fileName: EMBED_SCRIPT,
          source: await compileStandalone('clusterElement.ts'),
        });
      },
    },
  };
}
