// Part of the tests' bundle of the engine. It makes stack traces name the source files instead.
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { ModuleRunner } from 'vite/module-runner';

const BUNDLE = fileURLToPath(import.meta.url);

const retrieveSourceMap = (url: string) =>
  url === import.meta.url ? { url: BUNDLE, map: readFileSync(`${BUNDLE}.map`, 'utf8') } : null;

// All runners of a process share their source maps, and Vitest's own has no option for more of them.
void new ModuleRunner({
  transport: { invoke: () => Promise.reject(new Error('This runner loads no modules.')) },
  hmr: false,
  sourcemapInterceptor: { retrieveSourceMap },
});
