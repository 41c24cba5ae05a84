import type { Plugin, Rolldown } from 'vite';
import { FIRST_TEXTS } from '../../app/base/i18n/firstTexts.ts';
import { LANGUAGES } from '../../app/base/i18n/languages.ts';
import { chunkOf, isShared, withImports, builtLength } from './lateFilesPlugin.ts';
import { compileStandalone } from './standalonePlugin.ts';
import { textsOf } from './textsPlugin.ts';
import { DESTINATIONS } from '../../app/base/link/destinations.ts';
import type { Destination } from '../../app/base/link/destinations.ts';

const SCRIPT = 'preloadLink.js';

/** About this many small files arrive over HTTP/1.1 while the page's own script downloads. */
const FILES_BEFORE_SHARED = 20;

/** Returns the files that some source files need beyond the page's own script, the smallest first. */
function filesOf(sources: readonly string[], bundle: Rolldown.OutputBundle): readonly string[] {
  const chunks = Object.values(bundle).filter((output) => output.type === 'chunk');
  const first = withImports([chunkOf('src/main.tsx', chunks)], bundle);
  // A dynamic import can name a file that only passes on the exports of another.
  const facades = chunks.filter(({ facadeModuleId: id }) =>
    sources.some((source) => id?.endsWith(`/${source}`)),
  );
  const own = sources.map((source) => chunkOf(source, chunks));
  return [...withImports([...own, ...facades], bundle)]
    .filter((name) => name in bundle && !first.has(name) && !isShared(name))
    .sort((a, b) => builtLength(bundle[a]!) - builtLength(bundle[b]!));
}

/** Returns what `site/standalone/preloadLink.ts` requests for a destination. */
function downloadsOf(destination: Destination, bundle: Rolldown.OutputBundle) {
  const { url, sources, laterSources = [], cluster, boot } = destination;
  const named = (pattern: RegExp) =>
    Object.keys(bundle)
      .filter((name) => pattern.test(name))
      .sort();
  const texts = textsOf(filesOf(sources, bundle), bundle);
  const own = filesOf(texts.length > 0 ? [...sources, 'i18n/textFiles.ts'] : sources, bundle);
  const code = [...new Set([...own, ...filesOf(laterSources, bundle)])];
  const textsIn = (language: string) =>
    filesOf(
      [...FIRST_TEXTS, ...texts].map((name) => `${name}.${language}.json`),
      bundle,
    );
  // The large shared files keep the network busy while the page starts its worker. They would delay a text.
  const shared = cluster === 'first' && boot ? Object.keys(bundle).filter(isShared).sort() : [];
  const engine = {
    first: boot ? [] : named(/\/(worker|sharedFirst)-/),
    later: boot ? named(/\/(sharedFirst|runWorker)-/) : [],
    never: [],
  }[cluster];
  return {
    url: url.source,
    code: code.toSpliced(FILES_BEFORE_SHARED, 0, ...shared),
    texts: Object.fromEntries(
      LANGUAGES.map(({ id }) => [id, sources.length > 0 ? textsIn(id) : []]),
    ),
    engine,
  };
}

function allDownloads(bundle: Rolldown.OutputBundle) {
  const chunks = Object.values(bundle).filter((output) => output.type === 'chunk');
  return {
    destinations: Object.values(DESTINATIONS).map((one) => downloadsOf(one, bundle)),
    lectures: chunks.flatMap(({ moduleIds, fileName }) =>
      moduleIds
        .flatMap((id) => /([\w-]+)\.yaml\?lecture$/.exec(id)?.[1] ?? [])
        .map((id) => [id, fileName]),
    ),
    main: chunkOf('src/main.tsx', chunks).fileName,
  };
}

/** Adds `site/standalone/preloadLink.ts` to the built page. */
export function preloadPlugin(): Plugin {
  return {
    name: 'preload',
    apply: 'build',
    generateBundle: {
      order: 'post',
      async handler(_, bundle) {
        const prelude = `const DOWNLOADS = ${JSON.stringify(allDownloads(bundle))};`;
        const source = await compileStandalone('preloadLink.ts', prelude);
        const file = this.getFileName(this.emitFile({ type: 'asset', name: SCRIPT, source }));
        const index = bundle['index.html'] as Rolldown.OutputAsset;
        // `transformIndexHtml` runs before the list of scripts is final.
        index.source = String(index.source).replace(
          '<script',
          `<script async fetchpriority="high" src="./${file}"></script>$&`,
        );
      },
    },
  };
}
