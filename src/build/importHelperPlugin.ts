import type { Plugin } from 'vite';

/**
 * Replaces the function that Vite wraps around each `import()`. Vite's requests a stylesheet only once,
 * so after a failure the next import would succeed without its styles. It also searches all `<link>`s.
 */
export function importHelperPlugin(): Plugin {
  return {
    name: 'import-helper',
    apply: 'build',
    transform: {
      filter: { id: /vite\/preload-helper/ },
      handler: () => ({
        code: `export { importWithFiles as __vitePreload } from '/src/app/base/kit/importWithFiles.ts';`,
        map: null,
      }),
    },
  };
}
