import { posix } from 'node:path';
import type { Plugin } from 'vite';
import type { Import } from './moduleSyntax.ts';
import { replaceImports, syntaxOf } from './moduleSyntax.ts';

function asConstants({ file, names, localNames, start }: Import, importer: string): string {
  const path = JSON.stringify(`./${posix.relative(posix.dirname(importer), file)}`);
  const entries = names.map((name, index) => `${name}: ${localNames[index]}`);
  return `import * as $at${start} from ${path}; const { ${entries.join(', ')} } = $at${start};`;
}

/**
 * Turns named imports into constants, for tests. Vitest otherwise calls a getter at each use of an
 * import, which slows the engine down. The meaning is the same, because the project has no import
 * circles and exports no variables.
 */
export function bindImportsPlugin(): Plugin {
  return {
    name: 'bind-imports',
    transform: {
      filter: { id: { include: /\.ts$/, exclude: /\.test\.ts$/ } },
      handler: (code, id) => ({
        code: replaceImports(code, id, syntaxOf(code, id).imports, (one) => asConstants(one, id)),
        map: null,
      }),
    },
  };
}
