import { isUtf8 } from 'node:buffer';
import {
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { homedir } from 'node:os';
import { basename, dirname, join, parse, posix, relative, resolve, sep } from 'node:path';
import { NO_SUCH_FILE } from '../../engine/shell/Files.ts';
import { fromBytes, toBytes } from '../../engine/shell/text/bytes.ts';
import type { ShellFiles, UnreadableFile } from '../../terminal/HomeFiles.ts';
import { HOME } from '../../terminal/HomeFiles.ts';

/** Larger files are listed and not read: the shell reads a file whenever it looks at it. */
const BYTES_MAX = 10_000_000;

/** Where the real programs keep keys and settings in a home folder. */
const PROGRAM_FOLDERS = ['.ssh', '.docker', '.kube', '.config/helm'];

function orUndefined<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}

const entryAt = (path: string) => orUndefined(() => lstatSync(path, { throwIfNoEntry: false }));

/** Returns where a write would land, or undefined behind a link that leads nowhere. */
function realTarget(path: string): string | undefined {
  if (entryAt(path)) return orUndefined(() => realpathSync.native(path));
  const parent = dirname(path) === path ? undefined : realTarget(dirname(path));
  return parent && join(parent, basename(path));
}

function isBelow(path: string, folder: string): boolean {
  const real = realTarget(folder);
  return real !== undefined && join(path, sep).startsWith(join(real, sep));
}

function readFile(path: string): string | UnreadableFile | undefined {
  if (!entryAt(path)) return undefined;
  const stats = orUndefined(() => statSync(path));
  if (!stats) return { reason: NO_SUCH_FILE, size: 0 };
  if (stats.isDirectory()) return undefined;
  const { size } = stats;
  if (!stats.isFile()) return { reason: 'not a regular file', size };
  if (size > BYTES_MAX) return { reason: 'larger than 10 MB', size };
  const bytes = orUndefined(() => readFileSync(path));
  if (!bytes) return { reason: 'Permission denied', size };
  return isUtf8(bytes) ? bytes.toString() : fromBytes(bytes);
}

/** Returns the part of a path below a folder; undefined for a path outside of it. */
function partBelow(path: string, folder: string): string | undefined {
  return join(path, sep).startsWith(join(folder, sep)) ? relative(folder, path) : undefined;
}

/**
 * Gives a shell the real files, byte for byte. It never deletes, and writes only what really lies
 * below `folder` and is not a program's file in a home folder. The shell's `~` shows the user's
 * `home` without its hidden files, so that a course's `>> ~/.bashrc` meets no real one. Its real
 * files and folders are read-only: a change in memory would not show under their other path.
 */
export function folderFiles(folder: string, home = homedir()): ShellFiles {
  const kept = [HOME, home].flatMap((one) => PROGRAM_FOLDERS.map((name) => resolve(one, name)));
  const root = resolve(HOME);
  const isReal = resolve(home) === root;
  const inHome = (name: string): string | undefined => {
    const path = resolve(folder, name);
    const isInFolder =
      partBelow(folder, root) !== undefined && partBelow(path, folder) !== undefined;
    return isReal || isInFolder ? undefined : partBelow(path, root);
  };
  const onHost = <T>(name: string, use: (path: string) => T): T | undefined => {
    const part = inHome(name);
    if (part?.startsWith('.')) return undefined;
    return use(part === undefined ? resolve(folder, name) : join(home, part));
  };
  const directory = `/${folder.slice(parse(folder).root.length).replaceAll(sep, '/')}`;
  return {
    directory,
    names: () => readdirSync(folder),
    list: (name) =>
      onHost(name, (path) => orUndefined(() => readdirSync(path)))?.filter(
        (entry) => inHome(name) !== '' || !entry.startsWith('.'),
      ),
    read: (name) => onHost(name, readFile),
    stores(name) {
      if (inHome(name) !== undefined) return false;
      const path = realTarget(resolve(folder, name));
      return path !== undefined && isBelow(path, folder) && !kept.some((k) => isBelow(path, k));
    },
    refusal(name) {
      const part = inHome(name);
      if (!part || part.startsWith('.')) return undefined;
      const path = join(home, part);
      if (!entryAt(dirname(part) === '.' ? path : dirname(path))) return undefined;
      const own = partBelow(realTarget(path) ?? path, realTarget(folder) ?? folder);
      return own === undefined
        ? `read-only in this shell; use a copy in the working folder, ${directory}`
        : `read-only through ~; use ${posix.join(directory, ...own.split(sep))} instead`;
    },
    write(name, text) {
      const path = resolve(folder, name);
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, toBytes(text));
    },
  };
}
