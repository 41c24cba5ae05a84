import type { Plugin, Rolldown } from 'vite';
import { articleFile } from '../../../app/base/link/articleFile.ts';
import { DESTINATIONS } from '../../../app/base/link/destinations.ts';
import { chunkOf, withImports } from '../lateFilesPlugin.ts';
import { publicUrlOf } from '../previewPlugin.ts';
import { compileStandalone } from '../standalonePlugin.ts';
import { articleHtml, sitemapXml } from './articleHtml.ts';
import { renderInThread } from './renderInThread.ts';

/** The manual's pages that only show a file of the repository. */
const SOURCE_PAGE = /^docs\/(src|e2e)-/;

/** Returns the tags of the stylesheets that an article needs, those of `index.html` first. */
function styleTags(bundle: Rolldown.OutputBundle): readonly string[] {
  const chunks = Object.values(bundle).filter((output) => output.type === 'chunk');
  const sources = ['src/main.tsx', ...DESTINATIONS.article.sources];
  const files = sources.flatMap((source) => [...withImports([chunkOf(source, chunks)], bundle)]);
  return [...new Set(files)]
    .filter((file) => file.endsWith('.css'))
    .map((file) => `<link rel="stylesheet" crossorigin href="./${file}">`);
}

/** Returns the constant `START` of `site/standalone/startArticle.ts`. */
function startOf(index: string) {
  const tags = index.matchAll(/<script (type="module")?[^>]*src="(\.\/assets\/[^"]+)"/g);
  return {
    scripts: [...tags].map(([, isModule, src]) => ({ src, type: isModule ? 'module' : '' })),
    lateFiles: /id="late-files">(.*?)<\/script>/s.exec(index)![1],
  };
}

/**
 * Adds an HTML page for each built-in article and language, and a sitemap if the site has a public
 * URL. It must follow the plugins that write to `index.html`, and precede the list for offline use.
 */
export function articlesPlugin(policy: string): Plugin {
  let publicUrl: string | undefined;
  let rendered: ReturnType<typeof renderInThread>;
  return {
    name: 'articles',
    apply: 'build',
    configResolved({ env }) {
      publicUrl = publicUrlOf(env);
    },
    buildStart() {
      // It runs beside the page's build, and `generateBundle` reports its failure.
      rendered = renderInThread();
      rendered.catch(() => undefined);
    },
    generateBundle: {
      order: 'post',
      async handler(_, bundle) {
        const index = String((bundle['index.html'] as Rolldown.OutputAsset).source);
        const prelude = `const START = ${JSON.stringify(startOf(index))};`;
        const emitScript = async (name: string, data?: string): Promise<string> => {
          const source = await compileStandalone(`${name}.ts`, data);
          return this.getFileName(this.emitFile({ type: 'asset', name: `${name}.js`, source }));
        };
        const start = await emitScript('startArticle', prelude);
        const script = await emitScript('articlePage', `const START_SCRIPT = './${start}';`);
        const tags = [
          ...styleTags(bundle),
          `<script src="./${script}"></script>`,
          ...(index.match(/<link rel="preload" as="font"[^>]*>/g) ?? []),
        ];
        const files = (await rendered).map((article) => {
          const fileName = articleFile(article.id, article.language);
          const html = articleHtml(article, { policy, tags, publicUrl });
          this.emitFile({ type: 'asset', fileName, source: html });
          return fileName;
        });
        if (!publicUrl) return;
        const manual = Object.keys(bundle).filter(
          (file) => file.startsWith('docs/') && !SOURCE_PAGE.test(file),
        );
        const sitemap = sitemapXml(['', ...files, ...manual], publicUrl);
        this.emitFile({ type: 'asset', fileName: 'sitemap.xml', source: sitemap });
      },
    },
  };
}
