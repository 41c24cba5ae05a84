import { baseName } from '../../../../engine/shell/paths.ts';
import { freeName } from '../../../base/stores/editorStore.ts';
import { folderPrefix } from '../../../../clients/kubectl/manifest/isManifest.ts';

/** The script that Download all adds to a zip. It applies the files and lists the renamed ones. */
export const APPLY_SCRIPT = 'kubarium-apply.sh';

const RENAMED = '# Renamed: ';

/** Returns the line of the script that records a new name. JSON keeps any name on one line. */
export function renamedLine(names: readonly [inEditor: string, inZip: string]): string {
  return RENAMED + JSON.stringify(names);
}

/** Returns the names in the editor of the files that a script lists, by their names in the zip. */
export function renamedIn(script: string): ReadonlyMap<string, string> {
  const lines = script.split('\n').filter((line) => line.startsWith(RENAMED));
  const pairs = lines.map((line) => JSON.parse(line.slice(RENAMED.length)) as unknown[]);
  return new Map(pairs.map(([inEditor, inZip]) => [String(inZip), String(inEditor)]));
}

/** Returns a path that stays inside its folder. */
export function innerPath(path: string): string {
  const parts = path.split(/[/\\]/).filter((part) => part !== '' && part !== '.');
  return parts.map((part) => (part === '..' ? '__' : part)).join('/') || '_';
}

/** Returns a part of a path that Windows accepts too. */
function portable(part: string): string {
  return part
    .replace(/[<>:"|?*\p{Cc}\p{Cs}]|[. ]$/gu, '_')
    .replace(/^(?:con|prn|aux|nul|com\d|lpt\d)(?=\.|$)/i, '_$&');
}

/**
 * Returns safe names for a zip, in the order of the wanted ones. No two differ only in case, and no
 * file has the name of a folder.
 */
export function safeNames(wanted: readonly string[]): readonly string[] {
  const paths = wanted.map((name) => innerPath(name).split('/').map(portable));
  const folders = paths.flatMap((parts) =>
    parts.map((_, depth) => parts.slice(0, depth).join('/')),
  );
  const taken = [APPLY_SCRIPT, ...new Set(folders)].map((name) => ({ name: name.toLowerCase() }));
  return paths.map((parts) => {
    const name = parts.join('/');
    const free = freeName(taken, name.toLowerCase());
    taken.push({ name: free });
    return free === name.toLowerCase() ? name : `${folderPrefix(name)}${baseName(free)}`;
  });
}

/** Marks a zip's files as made on Unix, and readable. Otherwise `unzip` reads their UTF-8 names in an MS-DOS code page. */
export const UNIX_FILES = { os: 3, attrs: 0o644 << 16 };
