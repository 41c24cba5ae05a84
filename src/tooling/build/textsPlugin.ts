import { join } from 'node:path';
import type { Plugin, Rolldown } from 'vite';
import { FIRST_TEXTS } from '../../app/base/i18n/firstTexts.ts';
import { filesBelow } from './filesBelow.ts';
import { withImports } from './lateFilesPlugin.ts';

const NAMESPACES = new Set(
  filesBelow(join(import.meta.dirname, '../../app')).flatMap(
    (file) => /(?!panel\.)\b(\w+)\.en\.json$/.exec(file)?.[1] ?? [],
  ),
);

/** The start of a key with its namespace. A name such as `class:${course}:${chapter}` is no key. */
const KEY = /["'`](\w+):(?:\w|\$\{(?!\w+\}:))/g;
/** The ways to name the namespace of short keys. */
const CHOICE =
  /\b(useTranslation|translateIn|getFixedT)\b[$\d]*\([^)]*|\bns: [^,}]*|\bTEXTS\b[$\d]* = \[[^\]]*/g;
const OWN_LOAD = /\bloadTexts[$\d]*\([^)]*/g;

function stringsIn(code: string, call: RegExp): readonly string[] {
  return (code.match(call) ?? []).flatMap((found) => found.match(/(?<=["'])\w+(?=["'])/g) ?? []);
}

/** Returns the namespaces that a module names, apart from those that it passes to `loadTexts`. */
export function namespacesIn(code: string): readonly string[] {
  const named = [...stringsIn(code, CHOICE), ...[...code.matchAll(KEY)].map((key) => key[1]!)];
  const loadedLater = stringsIn(code, OWN_LOAD);
  return named.filter((name) => NAMESPACES.has(name) && !loadedLater.includes(name));
}

/** Most chunks are asked about for many imports. */
const namespacesOfChunks = new Map<string, readonly string[]>();

function namespacesOf(file: Rolldown.OutputBundle[string] | undefined): readonly string[] {
  if (file?.type !== 'chunk') return [];
  const { fileName } = file;
  const found =
    namespacesOfChunks.get(fileName) ??
    Object.entries(file.modules).flatMap(([id, module]) =>
      /\/src\/app\/.*\.tsx?$/.test(id) ? namespacesIn(module.code ?? '') : [],
    );
  namespacesOfChunks.set(fileName, found);
  return found;
}

/** Returns the namespaces that some built files and their static imports need beyond the first texts. */
export function textsOf(files: readonly string[], bundle: Rolldown.OutputBundle): string[] {
  const outputs = files.flatMap((file) => bundle[file] ?? []);
  const used = [...withImports(outputs, bundle)].flatMap((file) => namespacesOf(bundle[file]));
  return [...new Set(used)].filter((name) => !FIRST_TEXTS.includes(name)).sort();
}

/** Adds `NAMESPACE.texts` to the files of each `import()`, which `kit/importWithFiles.ts` loads. */
export function textsPlugin(): Plugin {
  let built: Rolldown.OutputBundle = {};
  return {
    name: 'texts',
    apply: 'build',
    config: () => ({
      define: { 'import.meta.env.IMPORTS_LOAD_TEXTS': 'true' },
      build: {
        modulePreload: {
          resolveDependencies: (file, files, { hostType }) =>
            hostType === 'js'
              ? [...files, ...textsOf([file], built).map((name) => `assets/${name}.texts`)]
              : files,
        },
      },
    }),
    generateBundle(_, bundle) {
      built = bundle;
      const entries = Object.values(bundle).filter((file) => file.type === 'chunk' && file.isEntry);
      const missing = textsOf(
        entries.map(({ fileName }) => fileName),
        bundle,
      );
      if (missing.length > 0) this.error(`The first download uses late texts: ${missing.join()}`);
    },
  };
}
