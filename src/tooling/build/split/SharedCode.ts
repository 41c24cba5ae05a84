import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { Plugin } from 'vite';
import { normalizePath } from 'vite';
import { replaceImports } from '../moduleSyntax.ts';
import { planSharing } from './planSharing.ts';
import { SharedExports } from './SharedExports.ts';

const SOURCE = normalizePath(join(import.meta.dirname, '../../..'));

/** What the page imports until the worker has been built, and the file has its name. */
const PLACEHOLDER = 'kubarium:shared';

function prepareSharing() {
  const sharing = planSharing({
    page: `${SOURCE}/main.tsx`,
    worker: `${SOURCE}/worker/runWorker.ts`,
    users: [`${SOURCE}/clients/terminal/Shell.ts`, `${SOURCE}/course/lessons/checks.ts`],
    read: (file) => readFileSync(file, 'utf8'),
  });
  return { ...sharing, exports: new SharedExports([...sharing.imports.values()].flat()) };
}

/**
 * Joins the builds of the page and the worker. Both use the API's kinds, bash with its tools, YAML and
 * CEL, so the page imports them from the worker's files, which the browser downloads only once.
 */
export class SharedCode {
  /** The file that exports the code. The worker's build sets it. */
  fileName = '';
  #plan: ReturnType<typeof prepareSharing> | undefined;

  get plan(): ReturnType<typeof prepareSharing> {
    return (this.#plan ??= prepareSharing());
  }

  /** Returns the plugin for the page's build. */
  pagePlugin(): Plugin {
    return {
      name: 'shared-code',
      apply: 'build',
      enforce: 'pre',
      resolveId: {
        filter: { id: /^kubarium:shared$/ },
        handler: (id) => ({ id, external: true, moduleSideEffects: false }),
      },
      transform: {
        filter: { id: /\.tsx?$/ },
        handler: (code, id) => {
          const { imports, exports } = this.plan;
          const redirected = replaceImports(code, id, imports.get(id) ?? [], (taken) =>
            exports.redirect(taken, PLACEHOLDER),
          );
          return redirected === code ? undefined : { code: redirected, map: null };
        },
      },
      renderChunk: (code) =>
        code.includes(PLACEHOLDER)
          ? { code: code.replaceAll(PLACEHOLDER, `./${basename(this.fileName)}`), map: null }
          : undefined,
    };
  }
}
