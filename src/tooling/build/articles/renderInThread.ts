import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import type { Plugin } from 'vite';
import { build } from 'vite';
import type { Lecture } from '../../../course/lessons/lecture/Lecture.ts';
import { readLectureFile } from '../lecturesPlugin.ts';
import { syllabusPlugin } from '../syllabusPlugin.ts';
import { verbatimPlugin } from '../verbatimPlugin.ts';
import type { RenderedArticle } from './articleHtml.ts';

const LECTURES = join(import.meta.dirname, '../../../course/scenarios/lectures');

/** All that the components read of a browser while they load and render. The URL is relative, and so are their links. */
const BROWSER = `globalThis.window = { addEventListener() {}, location: { pathname: './', search: '', hash: '' } };
globalThis.document = { documentElement: {} };
Object.defineProperty(globalThis, 'navigator', { value: { userAgent: '' } });`;

/** A first render loads nothing but texts, and the rest of the page would take seconds to bundle. */
function firstRenderPlugin(): Plugin {
  return {
    name: 'first-render',
    enforce: 'pre',
    resolveId: (id, _, { kind }) =>
      kind === 'dynamic-import' && !/(\.json|textFiles\.ts)$/.test(id) ? false : undefined,
    load: { filter: { id: /\.css$/ }, handler: () => '' },
  };
}

function builtInLectures(): readonly Lecture[] {
  return readdirSync(LECTURES)
    .filter((file) => file.endsWith('.yaml'))
    .sort()
    .map((file) => {
      const read = readLectureFile(join(LECTURES, file));
      if ('value' in read) return read.value;
      throw new Error(`${file}: ${JSON.stringify(read.problems)}`);
    });
}

/** Renders every built-in lecture in every language. A thread keeps the browser's globals from the build. */
export async function renderInThread(): Promise<readonly RenderedArticle[]> {
  const outDir = mkdtempSync(join(tmpdir(), 'kubarium-articles-'));
  try {
    await build({
      configFile: false,
      publicDir: false,
      logLevel: 'error',
      oxc: { jsx: { development: false } },
      define: { 'process.env.NODE_ENV': '"production"' },
      plugins: [firstRenderPlugin(), verbatimPlugin(), syllabusPlugin()],
      ssr: { noExternal: true },
      build: {
        ssr: join(import.meta.dirname, 'renderArticles.tsx'),
        outDir,
        rolldownOptions: {
          output: { entryFileNames: 'articles.mjs', codeSplitting: false, banner: BROWSER },
        },
      },
    });
    const thread = new Worker(join(outDir, 'articles.mjs'), { workerData: builtInLectures() });
    const [articles] = await once(thread, 'message');
    await thread.terminate();
    return articles as readonly RenderedArticle[];
  } finally {
    rmSync(outDir, { recursive: true });
  }
}
