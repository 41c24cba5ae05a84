import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { extname, join, parse } from 'node:path';
import type { Plugin, Rolldown } from 'vite';
import { build } from 'vite';
import { MEDIA_TYPES } from '../../../clients/cli/servePage.ts';
import { searchPlugin } from '../search/searchPlugin.ts';
import { compileStandalone } from '../standalonePlugin.ts';
import { linkPages } from './linkPages.ts';
import { PROJECT } from './readManual.ts';
import { renderPage } from './renderPage.ts';

type Content = string | Uint8Array;

/**
 * The manual's script has its own build, so it cannot change the product's first download. Files
 * that both builds produce, such as fonts, get the same name and are stored once.
 */
async function buildClient(mode: string) {
  const result = await build({
    configFile: false,
    root: PROJECT,
    base: './',
    mode,
    logLevel: 'error',
    plugins: [searchPlugin()],
    build: {
      write: false,
      target: 'es2022',
      assetsInlineLimit: 0,
      rolldownOptions: { input: join(PROJECT, 'src/site/manual/manual.ts') },
    },
  });
  return (result as Rolldown.RolldownOutput).output;
}

/** Returns all files of the manual, by their path in the site. */
async function buildManual(mode: string): Promise<ReadonlyMap<string, Content>> {
  const files = new Map<string, Content>();
  const publish = (file: string, content: Content = readFileSync(file)): string => {
    const { name, ext } = parse(file);
    const hash = createHash('sha256').update(content).digest('hex').slice(0, 8);
    const path = `assets/${name}-${hash}${ext}`;
    files.set(path, content);
    return `../${path}`;
  };
  const pages = linkPages(PROJECT, publish);
  const theme = publish('manualTheme.js', await compileStandalone('manualTheme.ts'));
  const head = [`<script src="${theme}"></script>`];
  for (const output of await buildClient(mode)) {
    const { fileName, type } = output;
    files.set(fileName, type === 'chunk' ? output.code : output.source);
    if (fileName.endsWith('.css')) head.push(`<link rel="stylesheet" href="../${fileName}">`);
    if (type === 'chunk' && output.isEntry)
      head.push(`<script type="module" src="../${fileName}"></script>`);
  }
  for (const page of pages) files.set(page.url, renderPage(page, pages, head.join('\n')));
  return files;
}

/** Adds the manual to the site at `docs/`. It must precede the plugin that lists the files for offline use. */
export function manualPlugin(): Plugin {
  return {
    name: 'manual',
    generateBundle: {
      order: 'post',
      async handler(_, bundle) {
        for (const [fileName, source] of await buildManual('production'))
          if (!bundle[fileName]) this.emitFile({ type: 'asset', fileName, source });
      },
    },
    configureServer({ middlewares, watcher }) {
      let building: ReturnType<typeof buildManual> | undefined;
      watcher.on('all', () => (building = undefined));
      middlewares.use((request, response, next) => {
        const path = request.url!.slice(1).replace(/\?.*/, '').replace(/\/$/, '/index.html');
        if (path === 'docs') return void response.writeHead(302, { Location: 'docs/' }).end();
        if (!/^(docs|assets)\//.test(path)) return next();
        (building ??= buildManual('development')).then((files) => {
          const content = files.get(path);
          if (!content) return response.writeHead(404).end('not found');
          return response
            .writeHead(200, { 'Content-Type': MEDIA_TYPES[extname(path)] })
            .end(content);
        }, next);
      });
    },
  };
}
