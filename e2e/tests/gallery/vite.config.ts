import { readdirSync } from 'node:fs';
import type { Plugin } from 'vite';
import { defineConfig } from 'vite';
import page from '../../../vite.config.ts';

/** Starts the page from the gallery's entry, which imports the page's own. */
const galleryEntry: Plugin = {
  name: 'gallery-entry',
  transformIndexHtml: {
    order: 'pre',
    handler: (html) => html.replace('/src/main.tsx', '/e2e/tests/gallery/page/main.ts'),
  },
};

const WORKER_URL = /new URL\('[./]+\/worker\/worker\.ts'/;

/** Starts the engine's worker of `dist/page`, which takes longer to build than all the rest. */
function builtWorker(): Plugin {
  const file = readdirSync('dist/page/assets').find((name) => name.startsWith('worker-'))!;
  return {
    name: 'built-worker',
    enforce: 'pre',
    transform: {
      filter: { id: /\.ts$/, code: WORKER_URL },
      handler: (code) => code.replace(WORKER_URL, `new URL(/* @vite-ignore */ './${file}'`),
    },
  };
}

/** These plugins serve only a published site: its downloads, its manual, and older browsers. */
const LEFT_OUT =
  /^(late-files|import-lists|texts|licenses|shared-code|preview|manual|preload|articles|standalone|newer-apis)$/;

export default defineConfig((environment) => {
  const { plugins = [], build, ...rest } = page(environment);
  return {
    ...rest,
    plugins: [
      ...((plugins as unknown[]).flat() as Plugin[]).filter(({ name }) => !LEFT_OUT.test(name)),
      galleryEntry,
      // The tests run against the last build, and `npm run gallery` needs none.
      environment.mode === 'built-worker' && builtWorker(),
    ],
    build: {
      ...build,
      outDir: 'dist/gallery',
      minify: false,
      reportCompressedSize: false,
      // The gallery's entry imports much that the page loads late.
      rolldownOptions: {
        ...build?.rolldownOptions,
        checks: { bundlerTimings: false, ineffectiveDynamicImport: false },
      },
    },
  };
});
