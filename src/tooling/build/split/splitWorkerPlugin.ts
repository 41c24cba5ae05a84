import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { Plugin, Rolldown } from 'vite';
import { normalizePath } from 'vite';
import { packBoots } from '../../../worker/load/packedBoot.ts';
import { PICTURE_READERS } from '../../../worker/load/PictureQuestions.ts';
import type { StoredBoot } from '../../../worker/load/storedBoots.ts';
import type { Boot } from './firstMinute.ts';
import { Forwarders } from './Forwarders.ts';
import type { Import } from '../moduleSyntax.ts';
import { replaceImports, syntaxOf } from '../moduleSyntax.ts';
import { planSplit } from './planSplit.ts';
import { rehearse } from './rehearse.ts';
import type { SharedCode } from './SharedCode.ts';

const WORKER = `${normalizePath(join(import.meta.dirname, '../../../worker'))}/`;
const FILLING = '\0late:filling';
const SHARED_FILLING = '\0late:sharedFilling';
const SHARED_ENTRY = '\0late:shared';
const PICTURE_FILLING = '\0late:pictureReaders';

/**
 * Begins the second download. The worker imports the third by its URL; the export only makes the
 * bundler write that file.
 */
const SECOND_START = `import ${JSON.stringify(FILLING)};export const third = () => import(${JSON.stringify(PICTURE_FILLING)});`;

/** The scenarios in each file of boots. A lesson's link also starts the user's own cluster. */
const BOOT_FILES = [['mixed'], ['default'], ['lesson', 'default']];

function storeBoots(boots: readonly Boot[]): { stored: StoredBoot; text: string } {
  const text = packBoots(boots.map(({ booted }) => new TextDecoder().decode(booted)));
  const hash = createHash('sha256').update(text).digest();
  const stored = {
    configs: boots.map(({ config }) => JSON.stringify(config)),
    // Static hosts compress files with this extension.
    file: `booted.${boots[0]!.scenario}-${hash.toString('hex', 0, 4)}.txt`,
    integrity: `sha256-${hash.toString('base64')}`,
  };
  return { stored, text };
}

/** Names the parts of the downloads, which the bundler would name after any of their files. */
function nameOf({ name, isEntry, moduleIds }: Rolldown.PreRenderedChunk): string {
  if (isEntry || name === 'runWorker' || name === 'questions') return name;
  if (moduleIds.includes(PICTURE_FILLING)) return 'pictureReaders';
  return moduleIds.includes(SHARED_FILLING) ? 'sharedSecond' : 'sharedFirst';
}

const isPictureReader = (file: string): boolean =>
  PICTURE_READERS.some((reader) => file === `${WORKER}answers/${reader}`);

/** Returns the tables of questions, each with its imports from the third download. */
function pictureImports(): readonly (readonly [string, readonly Import[]])[] {
  return [`${WORKER}questions.ts`, `${WORKER}sourceQuestions.ts`].map((table) => [
    table,
    syntaxOf(readFileSync(table, 'utf8'), table).imports.filter(({ file }) =>
      isPictureReader(file),
    ),
  ]);
}

/** Only a restore needs the migrations, and only a command the record of users' requests. Both wait for the second download. */
function waitsForOrder(importer: string, file: string): boolean {
  return (
    importer === `${WORKER}run/versions/stateChanges.ts` ||
    file === `${WORKER}simulated/UserRequests.ts`
  );
}

async function prepareSplit(shared: SharedCode) {
  const { boots, called } = await rehearse();
  const early = planSplit({
    entry: `${WORKER}runWorker.ts`,
    read: (file) => readFileSync(file, 'utf8'),
    // The engine repeats its rehearsal exactly. What the worker calls also depends on real time.
    mayCall: (importer, file) =>
      called.has(file) || (importer.startsWith(WORKER) && !waitsForOrder(importer, file)),
  });
  const plan = new Map([...early, ...pictureImports()]);
  const forwarders = new Forwarders([...plan.values()].flat());
  const { files, exports } = shared.plan;
  // The table is filled first, because other late code may call the engine while it loads.
  const generated = new Map([
    [SHARED_FILLING, forwarders.fillingCode((file) => files.has(file))],
    [SHARED_ENTRY, `import ${JSON.stringify(SHARED_FILLING)};${exports.code}`],
    [
      FILLING,
      `import ${JSON.stringify(SHARED_ENTRY)};${forwarders.fillingCode((file) => !files.has(file) && !isPictureReader(file))}`,
    ],
    // Without this import, the bundler would move the code that both use into a further file.
    [
      PICTURE_FILLING,
      `import ${JSON.stringify(`${WORKER}questions.ts`)};${forwarders.fillingCode(isPictureReader)}`,
    ],
  ]);
  const bootFiles = BOOT_FILES.map((scenarios) =>
    storeBoots(scenarios.map((id) => boots.find(({ scenario }) => scenario === id)!)),
  );
  return { bootFiles, plan, forwarders, generated };
}

/**
 * Stores the boots of the usual clusters, and moves the code that their first minute does not call
 * into the worker's second download, and the readers of three pictures into a third.
 * See "Loading" in `worker/SPEC.md`.
 */
export function splitWorkerPlugin(shared: SharedCode): Plugin {
  /** Is undefined in the builds of the page's other workers. */
  let split: Awaited<ReturnType<typeof prepareSplit>> | undefined;
  return {
    name: 'split-worker',
    enforce: 'pre',
    outputOptions: (options) => ({
      ...options,
      chunkFileNames: (chunk) => `assets/${split ? nameOf(chunk) : '[name]'}-[hash].js`,
    }),
    async buildStart({ input }) {
      if (!Object.values(input).map(normalizePath).includes(`${WORKER}worker.ts`)) return;
      split = await prepareSplit(shared);
      for (const { stored, text } of split.bootFiles)
        this.emitFile({ type: 'asset', fileName: `assets/${stored.file}`, source: text });
      const preserveSignature = 'strict';
      this.emitFile({ type: 'chunk', id: SHARED_ENTRY, name: 'sharedExports', preserveSignature });
    },
    renderChunk(code, _, __, { chunks }) {
      if (!split) return undefined;
      const urlOf = (_: string, name: string): string =>
        `./${basename(Object.keys(chunks).find((file) => file.includes(`/${name}-`))!)}`;
      return {
        code: code.replaceAll(
          /%(sharedFirst|runWorker|sharedSecond|questions|pictureReaders)%/g,
          urlOf,
        ),
        map: null,
      };
    },
    generateBundle(_, bundle) {
      const exported = Object.values(bundle).find(({ name }) => name === 'sharedExports');
      if (exported?.type !== 'chunk') return;
      const { fileName, code: source } = exported;
      shared.fileName = fileName;
      // Vite would mistake this second entry for the worker's.
      delete bundle[fileName];
      this.emitFile({ type: 'asset', fileName, source });
    },
    resolveId: { filter: { id: /^\0late:/ }, handler: (id) => id },
    load: {
      filter: { id: /^\0late:/ },
      handler: (id) => split?.generated.get(id) ?? split?.forwarders.moduleCode(id),
    },
    transform: {
      filter: { id: /\.ts$/ },
      handler(code, id) {
        if (!split) return undefined;
        const { bootFiles, plan, forwarders } = split;
        if (id === `${WORKER}load/storedBoots.ts`)
          return `export const STORED_BOOTS = ${JSON.stringify(bootFiles.map(({ stored }) => stored))};`;
        const redirected = replaceImports(code, id, plan.get(id) ?? [], (late) =>
          forwarders.redirect(late),
        );
        return {
          code: id === `${WORKER}questions.ts` ? SECOND_START + redirected : redirected,
          map: null,
        };
      },
    },
  };
}
