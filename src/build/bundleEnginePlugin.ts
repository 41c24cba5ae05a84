import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'vite';
import { build, normalizePath } from 'vite';
import { filesBelow } from './filesBelow.ts';
import { schemaPlugin } from './reference/schemaPlugin.ts';

const SOURCE = normalizePath(join(import.meta.dirname, '..'));
const ENTRY = 'virtual:engine-modules';
const BUNDLE = 'engineBundle.js';

/** What runs both in Node and in a browser. A file that it imported from elsewhere would load twice. */
const FOLDERS = [
  'compose',
  'download',
  'engine',
  'errors',
  'go',
  'kubectl',
  'lab',
  'lessons',
  'library',
  'protocol',
  'scenarios',
  'terminal',
  'worker',
];

/** The entry has an `import()` for each file, so a module is evaluated only when a test needs it. */
function entryCode(files: Iterable<string>): string {
  const loaders = [...files]
    .map((file) => JSON.stringify(file))
    .map((file) => `${file}: () => import(${file})`);
  return `import ${JSON.stringify(`${SOURCE}/testing/mapsBundledStacks.ts`)};
    export default { ${loaders.join()} };`;
}

/** Each run has its own, so that it never sees older code. Packages resolve only inside the project. */
function temporaryFolder(): string {
  const parent = join(SOURCE, '../.cache');
  mkdirSync(parent, { recursive: true });
  const folder = mkdtempSync(join(parent, 'engine-'));
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

/** Builds the bundle, and returns for each file the code that exports its values from there. */
async function bundle(files: ReadonlySet<string>): Promise<ReadonlyMap<string, string>> {
  const outDir = temporaryFolder();
  const standIns = new Map<string, string>();
  const entry: Plugin = {
    name: 'engine-modules',
    resolveId: { filter: { id: /^virtual:engine-modules$/ }, handler: (id) => `\0${id}` },
    load: { filter: { id: /^\0virtual:engine-modules$/ }, handler: () => entryCode(files) },
    generateBundle() {
      const path = JSON.stringify(normalizePath(join(outDir, BUNDLE)));
      for (const file of files) {
        const names = this.getModuleInfo(file)!.exports.join();
        const exported = `export const { ${names} } = await modules[${JSON.stringify(file)}]();`;
        standIns.set(file, `import modules from ${path}; ${exported}`);
      }
    },
  };
  await build({
    configFile: false,
    publicDir: false,
    logLevel: 'error',
    plugins: [entry, schemaPlugin()],
    build: {
      ssr: true,
      target: 'node20',
      outDir,
      sourcemap: 'hidden',
      rolldownOptions: {
        input: ENTRY,
        treeshake: false,
        output: {
          entryFileNames: BUNDLE,
          codeSplitting: false,
          comments: false,
          sourcemapExcludeSources: true,
        },
      },
    },
  });
  return standIns;
}

/**
 * Gives tests the engine and its clients from one bundle, which is built when the first test needs it.
 * Vitest takes several times as long to transform and load their files one by one.
 */
export function bundleEnginePlugin(): Plugin {
  const files = new Set(
    FOLDERS.flatMap((folder) =>
      filesBelow(join(SOURCE, folder)).map((file) => `${SOURCE}/${folder}/${file}`),
    ).filter((file) => /(?<!\.test|\.d)\.ts$/.test(file)),
  );
  let standIns: ReturnType<typeof bundle> | undefined;
  return {
    name: 'bundle-engine',
    enforce: 'pre',
    config: () => ({ test: { server: { deps: { external: [/\/engineBundle\.js$/] } } } }),
    configureVitest({ vitest }) {
      // A watcher reruns tests after a change, so it needs the files themselves.
      if (vitest.config.watch) files.clear();
    },
    load: async (id) => (files.has(id) ? (await (standIns ??= bundle(files))).get(id) : undefined),
  };
}
