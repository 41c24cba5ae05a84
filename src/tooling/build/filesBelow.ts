import { readdirSync } from 'node:fs';
import { join, relative, sep } from 'node:path';

/**
 * Returns the files at any depth below a folder, as sorted relative paths with `/`. The result is
 * the same on every system, while `readdirSync` uses the system's separator and order.
 */
export function filesBelow(folder: string): string[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => relative(folder, join(entry.parentPath, entry.name)).replaceAll(sep, '/'))
    .sort();
}
