import type { Plugin, Rolldown } from 'vite';
import { chunkOf, isShared } from './lateFilesPlugin.ts';
import { compileStandalone } from './standalonePlugin.ts';

const SCRIPT = 'preloadLink.js';

/** The source files with which each kind of link begins. */
const ENTRIES = {
  lesson: ['lessons/openLink.ts', 'strip/TaskStrip.tsx'],
  lecture: ['lectures/openLectureLink.ts', 'recorder/RecordableLectureView.tsx'],
  question: ['experiment/ExperimentPage.tsx'],
  experiment: ['experimentFiles/loadLinkedExperiment.ts', 'experiments/ExperimentView.tsx'],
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
        const prelude = `const LINK_FILES = ${JSON.stringify(files)};`;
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
