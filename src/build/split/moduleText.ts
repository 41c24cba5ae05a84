// These patterns rely on the formatter. An import that they miss is left as it is, and so loads early.
import { posix } from 'node:path';

const IMPORT = /^import \{([^}]*)\} from '(\.[^']*\.ts)';/gm;
const FUNCTION = /^export function\*? (\w+)/gm;

/** An import of values from another source file. */
export interface Import {
  readonly statement: string;
  readonly file: string;
  /** The names as that file exports them. */
  readonly names: readonly string[];
}

export function importsIn(code: string, importer: string): readonly Import[] {
  return [...code.matchAll(IMPORT)].map(([statement, list = '', path = '']) => ({
    statement,
    file: posix.join(importer, '..', path),
    names: list
      .split(',')
      .map((entry) => entry.trim().split(' ')[0]!)
      .filter((name) => name !== '' && name !== 'type'),
  }));
}

/** Returns the names of the exported function declarations. */
export function functionsIn(code: string): readonly string[] {
  return [...new Set([...code.matchAll(FUNCTION)].map(([, name]) => name!))];
}
