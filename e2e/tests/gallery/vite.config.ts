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

/** The gallery runs only in the tests' Chromium, so it may use what older browsers lack. */
const isForOldBrowsers = (plugin: unknown): boolean =>
  (plugin as Partial<Plugin> | null)?.name === 'newer-apis';

export default defineConfig((environment) => {
  const { plugins = [], build, ...rest } = page(environment);
  return {
    ...rest,
    plugins: [
      ...((plugins as unknown[]).flat().filter((plugin) => !isForOldBrowsers(plugin)) as Plugin[]),
      galleryEntry,
    ],
    build: { ...build, outDir: 'dist/gallery', minify: false, reportCompressedSize: false },
  };
});
