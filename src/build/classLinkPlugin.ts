import type { Plugin, Rolldown } from 'vite';
import { FIRST_TEXTS } from '../app/base/i18n/firstTexts.ts';
import { LANGUAGES } from '../app/base/i18n/languages.ts';
import { chunkOf, isShared, withImports } from './lateFilesPlugin.ts';
import { compileStandalone } from './standalonePlugin.ts';

const SCRIPT = 'preloadLink.js';

/** The source files with which each kind of link begins. */
const ENTRIES = {
  lesson: ['lessons/openLink.ts', 'strip/TaskStrip.tsx'],
  lecture: ['lectures/openLectureLink.ts', 'recorder/RecordableLectureView.tsx'],
  question: ['experiment/ExperimentPage.tsx'],
  experiment: ['experimentFiles/loadLinkedExperiment.ts', 'experiments/ExperimentView.tsx'],
};

/** What a page needs for the text that it shows before its cluster starts: source files, and texts. */
export const TEXT_FIRST = {
  article: {
    sources: ['frame/reader/ReaderPage.tsx', 'lectures/findLecture.ts', 'lectures/articleStore.ts'],
    texts: ['reader', 'guess', 'courseBar'],
  },
  course: { sources: ['course/panel.ts', 'course/Lessons.tsx'], texts: ['lessons', 'coursePage'] },
};

/** About this many small files arrive over HTTP/1.1 while the page's own script downloads. */
const FILES_BEFORE_SHARED = 20;

/**
 * Returns the scripts that some source files need, the smallest first. The large shared ones are placed
 * so that they keep the network busy while the page starts its worker.
 */
function scriptsOf(sources: readonly string[], bundle: Rolldown.OutputBundle): readonly string[] {
  const chunks = Object.values(bundle).filter((output) => output.type === 'chunk');
  const first = chunkOf('src/main.tsx', chunks);
  const needed = new Set(sources.map((source) => chunkOf(source, chunks)));
  for (const { imports } of needed) {
    for (const chunk of chunks)
      if (imports.includes(chunk.fileName) && chunk !== first) needed.add(chunk);
  }
  const own = [...needed].sort((a, b) => a.code.length - b.code.length);
  const shared = Object.keys(bundle).filter(isShared).sort();
  return own.map((chunk) => chunk.fileName).toSpliced(FILES_BEFORE_SHARED, 0, ...shared);
}

/** Returns the files of the pages that show their text first, so that none has to wait for its importer. */
function textFiles(bundle: Rolldown.OutputBundle) {
  const chunks = Object.values(bundle).filter((output) => output.type === 'chunk');
  const first = withImports([chunkOf('src/main.tsx', chunks)], bundle);
  const filesOf = (sources: readonly string[]): readonly string[] => {
    const own = sources.map((source) => chunkOf(source, chunks));
    // A dynamic import can name a file that only passes on the exports of another.
    const facades = chunks.filter(({ facadeModuleId: id }) =>
      sources.some((source) => id?.endsWith(`/${source}`)),
    );
    return [...withImports([...own, ...facades], bundle)].filter(
      (name) => name in bundle && !first.has(name),
    );
  };
  const pageOf = ({ sources, texts }: typeof TEXT_FIRST.article) => ({
    code: filesOf([...sources, 'i18n/textFiles.ts']),
    texts: Object.fromEntries(
      LANGUAGES.map(({ id }) => [
        id,
        filesOf([...FIRST_TEXTS, ...texts].map((name) => `${name}.${id}.json`)),
      ]),
    ),
  });
  const lectures = chunks.flatMap(({ moduleIds, fileName }) =>
    moduleIds
      .flatMap((id) => /([\w-]+)\.yaml\?lecture$/.exec(id)?.[1] ?? [])
      .map((id) => [id, fileName]),
  );
  return {
    article: pageOf(TEXT_FIRST.article),
    course: pageOf(TEXT_FIRST.course),
    lectures,
    main: chunkOf('src/main.tsx', chunks).fileName,
    engine: Object.keys(bundle).filter((name) => /\/(sharedFirst|runWorker)-/.test(name)),
  };
}

/** Adds `standalone/preloadLink.ts` to the built page. */
export function classLinkPlugin(): Plugin {
  return {
    name: 'class-links',
    apply: 'build',
    generateBundle: {
      order: 'post',
      async handler(_, bundle) {
        const experiment = [ENTRIES.question, ENTRIES.experiment].flatMap((sources) =>
          scriptsOf(sources, bundle),
        );
        const files = {
          lesson: scriptsOf(ENTRIES.lesson, bundle),
          lecture: scriptsOf(ENTRIES.lecture, bundle),
          // The large shared files would delay the question.
          experiment: [...new Set(experiment)].filter((name) => !isShared(name)),
        };
        const prelude = `const LINK_FILES = ${JSON.stringify(files)}, TEXT_FILES = ${JSON.stringify(textFiles(bundle))};`;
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
