import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Plugin } from 'vite';
import { build, normalizePath } from 'vite';
import type * as firstMinute from './firstMinute.ts';
import { syntaxOf } from '../moduleSyntax.ts';

const ENTRY = normalizePath(join(import.meta.dirname, 'firstMinute.ts'));
const COVERAGE = '\0coverage';
const COVERAGE_CODE = `export const called = new Set();
export const $covered = (file, f) => (...args) => (called.add(file), f(...args));`;

/** What the build learns from running the engine. */
interface Rehearsal {
  readonly boots: readonly firstMinute.Boot[];
  /** The files of which the first minute calls an exported function. */
  readonly called: ReadonlySet<string>;
}

/** Makes each exported function add its file to the set `called`, which the entry exports. */
function coveragePlugin(): Plugin {
  return {
    name: 'coverage',
    enforce: 'pre',
    resolveId: { filter: { id: /^\0coverage$/ }, handler: (id) => id },
    load: { filter: { id: /^\0coverage$/ }, handler: () => COVERAGE_CODE },
    transform: {
      filter: { id: /\.ts$/ },
      handler(code, id) {
        const from = JSON.stringify(COVERAGE);
        if (id === ENTRY) return `${code}\nexport { called } from ${from};`;
        const file = JSON.stringify(id);
        const wrapped = syntaxOf(code, id).functions.map(
          (name) => `${name} = $covered(${file}, ${name});`,
        );
        return `${code}\nimport { $covered } from ${from};${wrapped.join('')}`;
      },
    },
  };
}

/** Bundles the engine for Node, boots the stored clusters and records the coverage of their first minute. */
export async function rehearse(): Promise<Rehearsal> {
  const outDir = mkdtempSync(join(tmpdir(), 'kubarium-rehearsal-'));
  try {
    await build({
      configFile: false,
      publicDir: false,
      logLevel: 'error',
      plugins: [coveragePlugin()],
      ssr: { noExternal: true },
      build: { ssr: ENTRY, outDir, rolldownOptions: { output: { entryFileNames: 'engine.mjs' } } },
    });
    const load = (instance: string): Promise<typeof firstMinute & Pick<Rehearsal, 'called'>> =>
      import(`${pathToFileURL(join(outDir, 'engine.mjs')).href}?${instance}`);
    const boots = (await load('boot')).bootClusters();
    // A second instance, because results that the boot has cached would hide calls.
    const { runFirstMinute, called } = await load('minute');
    for (const boot of boots) runFirstMinute(boot);
    return { boots, called };
  } finally {
    rmSync(outDir, { recursive: true });
  }
}
