import { join } from 'node:path';
import type { Plugin, Rolldown } from 'vite';
import { build } from 'vite';

const ENTRY = '/src/worker/worker.ts';

/** Bundles the worker, and adds its source files to `sources`, even if one of them has an error. */
async function bundle(root: string, sources: Set<string>): Promise<Rolldown.OutputChunk> {
  const built = await build({
    configFile: false,
    publicDir: false,
    root,
    logLevel: 'error',
    plugins: [{ name: 'list-sources', load: (id) => void sources.add(id.split('?')[0]!) }],
    build: {
      write: false,
      minify: false,
      sourcemap: 'hidden',
      // The source map's paths are relative to this folder.
      outDir: 'src/worker',
      lib: { entry: join(root, ENTRY), formats: ['es'] },
      rolldownOptions: { output: { codeSplitting: false } },
    },
  });
  return (built as Rolldown.RolldownOutput[])[0]!.output[0];
}

/** Serves the worker as one file during development, in place of thousands of modules. */
export function bundleWorkerPlugin(): Plugin {
  const sources = new Set<string>();
  let bundling: Promise<Rolldown.OutputChunk> | undefined;
  return {
    name: 'bundle-worker',
    apply: 'serve',
    configureServer({ config, middlewares }) {
      middlewares.use(({ url = '' }, response, next) => {
        const isMap = url === `${ENTRY}.map`;
        if (!isMap && !url.startsWith(`${ENTRY}?worker_file`)) return next();
        (bundling ??= bundle(config.root, sources)).then(
          ({ code, map }) => {
            response.setHeader('Content-Type', isMap ? 'application/json' : 'text/javascript');
            response.setHeader('SourceMap', `${ENTRY}.map`);
            response.end(isMap ? map?.toString() : code);
          },
          (error: unknown) => {
            bundling = undefined;
            next(error);
          },
        );
      });
    },
    hotUpdate({ file }) {
      if (this.environment.name !== 'client' || !sources.has(file)) return undefined;
      bundling = undefined;
      this.environment.hot.send({ type: 'full-reload' });
      return [];
    },
  };
}
