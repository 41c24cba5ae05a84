import react from '@vitejs/plugin-react';
import type { BuildOptions, ConfigEnv, Plugin } from 'vite';
import type { ViteUserConfig } from 'vitest/config';
import { defineConfig } from 'vitest/config';
import packageJson from './package.json' with { type: 'json' };
import { pagePolicy } from './src/clients/cli/csp.ts';
import { BASE_VARIABLE, downloadBase } from './src/clients/download/addresses.ts';
import { articlesPlugin } from './src/tooling/build/articles/articlesPlugin.ts';
import { bindImportsPlugin } from './src/tooling/build/bindImportsPlugin.ts';
import { coursesPlugin } from './src/tooling/build/coursesPlugin.ts';
import { syllabusPlugin } from './src/tooling/build/syllabusPlugin.ts';
import { bundleWorkerPlugin } from './src/tooling/build/dev/bundleWorkerPlugin.ts';
import { hotTextsPlugin } from './src/tooling/build/dev/hotTextsPlugin.ts';
import { experimentListPlugin } from './src/tooling/build/experimentListPlugin.ts';
import { layersPlugin } from './src/tooling/build/layersPlugin.ts';
import { lecturesPlugin } from './src/tooling/build/lecturesPlugin.ts';
import { libraryPlugin } from './src/tooling/build/libraryPlugin.ts';
import { licensePlugins } from './src/tooling/build/licensePlugins.ts';
import { manualPlugin } from './src/tooling/build/manual/manualPlugin.ts';
import { newerApisPlugin } from './src/tooling/build/newerApis.ts';
import { previewPlugin } from './src/tooling/build/previewPlugin.ts';
import { standalonePlugin } from './src/tooling/build/standalonePlugin.ts';
import { lateFilesPlugin } from './src/tooling/build/lateFilesPlugin.ts';
import { importHelperPlugin } from './src/tooling/build/importHelperPlugin.ts';
import { importListsPlugin } from './src/tooling/build/importListsPlugin.ts';
import { revisionPlugin } from './src/tooling/build/revisionPlugin.ts';
import { schemaPlugin } from './src/tooling/build/reference/schemaPlugin.ts';
import { searchPlugin } from './src/tooling/build/search/searchPlugin.ts';
import { SharedCode } from './src/tooling/build/split/SharedCode.ts';
import { splitWorkerPlugin } from './src/tooling/build/split/splitWorkerPlugin.ts';
import { spreadPlugin } from './src/tooling/build/spreadPlugin.ts';
import { textsPlugin } from './src/tooling/build/textsPlugin.ts';
import { unitTestProjects } from './src/tooling/build/unitTestProjects.ts';
import { verbatimPlugin } from './src/tooling/build/verbatimPlugin.ts';
import { preloadPlugin } from './src/tooling/build/preloadPlugin.ts';

const DOWNLOAD_BASE = downloadBase(process.env[BASE_VARIABLE]);

const isTest = (mode: string): boolean => ['test', 'quick', 'long'].includes(mode);

/** Puts the policy that the server sends as a header into the built page as well. */
function cspMeta(): Plugin {
  return {
    name: 'csp-meta',
    apply: 'build',
    transformIndexHtml: () => [
      {
        tag: 'meta',
        attrs: { 'http-equiv': 'Content-Security-Policy', content: pagePolicy(DOWNLOAD_BASE) },
        injectTo: 'head-prepend',
      },
    ],
  };
}

const page: BuildOptions = {
  target: 'es2022',
  outDir: 'dist/page',
  assetsInlineLimit: 0,
  manifest: true,
  // Monaco is one chunk of this size, in kB, and loads late.
  chunkSizeWarningLimit: 4200,
  rolldownOptions: {
    // React Flow's `react-compiler-runtime` has a directive that only React's compiler reads.
    checks: { bundlerTimings: false, moduleLevelDirective: false },
    input: { main: 'index.html' },
    // One file instead of dozens for the first load: it is smaller and needs fewer requests.
    output: { codeSplitting: { groups: [{ name: 'first', tags: ['$initial'] }] } },
  },
};

const node: BuildOptions = {
  target: 'node20',
  outDir: 'dist/node',
  copyPublicDir: false,
  rolldownOptions: {
    input: {
      kubarium: 'src/clients/cli/kubarium.ts',
      library: 'src/clients/library/library.ts',
      golden: 'src/tooling/testing/golden/golden.ts',
      bench: 'src/tooling/bench/bench.ts',
      engine: 'src/tooling/testing/engineInNode.ts',
    },
    checks: { bundlerTimings: false },
    output: { chunkFileNames: '[name]-[hash].js' },
  },
};

/** `npm run record` and `npm run conformance`, which are no part of the package. */
const record: BuildOptions = {
  ...node,
  outDir: 'dist/record',
  rolldownOptions: {
    ...node.rolldownOptions,
    input: {
      record: 'e2e/tools/record/record.ts',
      clusterCase: 'e2e/tools/record/cluster/clusterCase.ts',
      conformance: 'e2e/tools/record/conformance/conformance.ts',
      randomCases: 'e2e/tools/record/randomCases.ts',
    },
  },
};

/** `npm run experiments`, which is not part of the package either. */
const experiments: BuildOptions = {
  ...node,
  outDir: 'dist/experiments',
  rolldownOptions: {
    ...node.rolldownOptions,
    input: 'src/tooling/testing/experiments/printRuns.ts',
  },
};

const licenses = licensePlugins();
const shared = new SharedCode();

const configFor = ({ isSsrBuild, mode }: ConfigEnv): ViteUserConfig => ({
  // Relative addresses: the built page runs in any folder of any host.
  base: './',
  define: {
    PACKAGE_VERSION: JSON.stringify(packageJson.version),
    DOWNLOAD_BASE: JSON.stringify(isTest(mode) ? 'https://mirror.invalid' : DOWNLOAD_BASE),
  },
  plugins: [
    verbatimPlugin(),
    react(),
    cspMeta(),
    lateFilesPlugin(),
    schemaPlugin(),
    searchPlugin(),
    coursesPlugin(),
    syllabusPlugin(),
    lecturesPlugin(),
    experimentListPlugin(),
    revisionPlugin(),
    isTest(mode) ? bindImportsPlugin() : [hotTextsPlugin(), bundleWorkerPlugin()],
    licenses.main,
    isSsrBuild
      ? [spreadPlugin(), libraryPlugin()]
      : [
          shared.pagePlugin(),
          previewPlugin(),
          manualPlugin(),
          preloadPlugin(),
          articlesPlugin(pagePolicy(DOWNLOAD_BASE)),
          standalonePlugin(),
          newerApisPlugin(),
          importHelperPlugin(),
          importListsPlugin(),
          textsPlugin(),
        ],
  ],
  css: { postcss: { plugins: [layersPlugin()] } },
  // The package has no dependencies at run time: its builds include them.
  ...(isSsrBuild ? { ssr: { noExternal: true as const } } : {}),
  worker: {
    format: 'es',
    plugins: () => [licenses.worker(), newerApisPlugin(), splitWorkerPlugin(shared)],
    rolldownOptions: { checks: { bundlerTimings: false } },
  },
  optimizeDeps: { include: ['monaco-editor/editor'] },
  build: { record, experiments }[mode] ?? (isSsrBuild ? node : page),
  test: {
    environment: 'node',
    outputFile: { json: `test-results/unit-${mode}.json` },
    // This only ends a test that hangs, so it must be generous even on a slow machine.
    testTimeout: 300_000,
    hookTimeout: 120_000,
    // All cores: Vitest keeps one for itself, which is half of a small machine.
    maxWorkers: '100%',
    execArgv: [
      // The engine allocates quickly; a larger young generation is collected less often.
      '--max-semi-space-size=64',
      // With every core in use, inlining costs the compiler more time than it saves the tests.
      '--no-turbo-inlining',
    ],
  },
});

export default defineConfig((env) => {
  const config = configFor(env);
  if (!isTest(env.mode)) return config;
  const projects = unitTestProjects(env.mode, () => configFor(env));
  return { ...config, test: { ...config.test, projects } };
});
