import type { Path } from '../readDocument.ts';

/** A `Problem` before its line is known. `below` counts the lines within a file's text. */
export type Mistake = readonly [path: Path, code: string, detail?: string, below?: number];

/** Returns a mistake unless a name is one of the allowed ones. */
export function unlessAmong(
  name: string,
  allowed: readonly string[],
  path: Path,
): readonly Mistake[] {
  return allowed.includes(name) ? [] : [[path, 'expected', allowed.join(' | ')]];
}
