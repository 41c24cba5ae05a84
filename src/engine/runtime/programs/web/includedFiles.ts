import type { Files } from '../../../shell/Files.ts';
import { baseName, childPath, dirName } from '../../../shell/paths.ts';

/** Files that one configuration may include. It also ends a file that includes itself. */
export const INCLUDES_MAX = 100;

/** Returns the paths for an absolute pattern with at most one `*`, in its last component. */
export function includedFiles(files: Files, pattern: string): readonly string[] {
  const [prefix = '', suffix] = baseName(pattern).split('*');
  if (suffix === undefined) return [pattern];
  const directory = dirName(pattern);
  if (files.find(directory)?.kind !== 'directory') return [];
  return files
    .list(directory)
    .filter((name) => !name.startsWith('.') && name.startsWith(prefix) && name.endsWith(suffix))
    .map((name) => childPath(directory, name));
}
