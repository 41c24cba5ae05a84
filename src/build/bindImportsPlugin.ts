import type { Plugin } from 'vite';

/** A named import of one of the project's modules, as the TypeScript transform prints it. */
const NAMED_IMPORT = /^import (\{[^}\n]*\}) from ("\.[^"]+\.ts");$/gm;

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
      handler: (code) => ({
        code: code.replace(
          NAMED_IMPORT,
          (_, names: string, path: string, at: number) =>
            `import * as $at${at} from ${path}; const ${names.replaceAll(' as ', ': ')} = $at${at};`,
        ),
        map: null,
      }),
    },
  };
}
