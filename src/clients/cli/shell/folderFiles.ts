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
import { basename, dirname, join, parse, resolve, sep } from 'node:path';
import { NO_SUCH_FILE } from '../../../engine/shell/Files.ts';
import { fromBytes, toBytes } from '../../../engine/go/bytes.ts';
import type { ShellFiles, UnreadableFile } from '../../terminal/HomeFiles.ts';
import { HOME } from '../../terminal/HomeFiles.ts';

/** Larger files are listed and not read: the shell reads a file whenever it looks at it. */
const BYTES_MAX = 10_000_000;

/** Where the real programs keep keys and settings in a home folder. */
const PROGRAM_FOLDERS = ['.ssh', '.docker', '.kube', '.config/helm'];

/** Courses add lines to these files of a home folder and then run them, so the shell has its own. */
const STARTUP_FILES = ['.bashrc', '.bash_profile', '.bash_aliases', '.profile', '.zshrc', '.vimrc'];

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

/** Windows has no execute bit, and Docker treats every file there as executable. */
function modeOf(path: string): number | undefined {
  return process.platform === 'win32' ? 0o755 : orUndefined(() => statSync(path).mode & 0o777);
}

const shellPath = (path: string): string =>
  `/${path.slice(parse(path).root.length).replaceAll(sep, '/')}`;

/**
 * Gives a shell the real files, byte for byte. It never deletes, and writes only what really lies
 * below `folder` and is not a program's file in a home folder.
 */
export function folderFiles(folder: string, userHome = homedir()): ShellFiles {
  // The working folder has its links resolved, and a path through `~` must lead into it.
  const home = realTarget(resolve(userHome)) ?? HOME;
  const inHomes = (names: readonly string[]): readonly string[] =>
    [HOME, home, userHome].flatMap((one) => names.map((name) => resolve(one, name)));
  const hidden = inHomes(STARTUP_FILES);
  const kept = [...inHomes(PROGRAM_FOLDERS), ...hidden];
  const isShown = (...names: string[]): boolean => !hidden.includes(resolve(folder, ...names));
  return {
    directory: shellPath(folder),
    home: shellPath(home),
    names: () => readdirSync(folder),
    list: (name) =>
      orUndefined(() => readdirSync(resolve(folder, name)))?.filter((one) => isShown(name, one)),
    read: (name) => (isShown(name) ? readFile(resolve(folder, name)) : undefined),
    modeOf: (name) => modeOf(resolve(folder, name)),
    stores(name) {
      const path = realTarget(resolve(folder, name));
      return path !== undefined && isBelow(path, folder) && !kept.some((k) => isBelow(path, k));
    },
    makeDirectory: (name) => void mkdirSync(resolve(folder, name), { recursive: true }),
    write(name, text) {
      const path = resolve(folder, name);
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, toBytes(text));
    },
  };
}
