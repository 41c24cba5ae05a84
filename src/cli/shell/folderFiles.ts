import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, parse, resolve, sep } from 'node:path';
import type { ShellFiles } from '../../terminal/HomeFiles.ts';

/** Larger files are not visible: the shell reads a file whenever it lists it. */
const BYTES_MAX = 10_000_000;

function orUndefined<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}

/** Gives a shell the real files. It writes only below `folder`, and never deletes. */
export function folderFiles(folder: string): ShellFiles {
  return {
    directory: `/${folder.slice(parse(folder).root.length).replaceAll(sep, '/')}`,
    names: () => readdirSync(folder),
    list: (name) => orUndefined(() => readdirSync(resolve(folder, name))),
    read: (name) =>
      orUndefined(() => {
        const path = resolve(folder, name);
        const stats = statSync(path);
        return stats.isFile() && stats.size <= BYTES_MAX ? readFileSync(path, 'utf8') : undefined;
      }),
    write(name, text) {
      const path = resolve(folder, name);
      // Bytes that are no UTF-8 were replaced when they were read; writing would damage the file.
      if (text.includes('\uFFFD')) throw new Error('not modelled: writing binary files');
      const size = statSync(path, { throwIfNoEntry: false })?.size ?? 0;
      if (size > BYTES_MAX) throw new Error('File too large');
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, text);
    },
  };
}
