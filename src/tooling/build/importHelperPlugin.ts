import type { Plugin } from 'vite';

const HELPER = /vite\/preload-helper/;

/**
 * Replaces the function that Vite wraps around each `import()`. Vite's requests a stylesheet only once,
 * so after a failure the next import would succeed without its styles. It also searches all `<link>`s.
 */
export function importHelperPlugin(): Plugin {
  return {
    name: 'import-helper',
    apply: 'build',
    buildEnd(error) {
      if (!error && ![...this.getModuleIds()].some((id) => HELPER.test(id)))
        this.error("Vite's preload helper has another name");
    },
    transform: {
      filter: { id: HELPER },
      handler: () => ({
        code: `export { importWithFiles as __vitePreload } from '/src/app/base/kit/importWithFiles.ts';`,
        map: null,
      }),
    },
  };
}
