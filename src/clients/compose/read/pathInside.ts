/** Returns whether a path does not begin in the Compose file's folder. */
export function isAbsolute(path: string): boolean {
  return /^(?:[/\\~]|[a-z]:)/i.test(path);
}

/** Returns the name that Compose gives a project for this text. */
export function projectName(text: string): string {
  return text
    .toLowerCase()
    .replace(/[^\w-]/g, '')
    .replace(/^[_-]+/, '');
}

/** The folder of a Compose file: its absolute paths if they are known, and otherwise its names. */
type Folder = { readonly paths: readonly string[] } | { readonly names: readonly string[] };

const partsOf = (path: string): readonly string[] =>
  path.split(/[/\\]/).filter((part) => part !== '' && part !== '.');

/** Returns the parts of an absolute path that follow the folder. */
function partsBelow(parts: readonly string[], folder: Folder): readonly string[] | undefined {
  if ('paths' in folder) {
    const start = folder.paths
      .map(partsOf)
      .find((own) => own.every((part, index) => part === parts[index]));
    return start && parts.slice(start.length);
  }
  const names = folder.names.map(projectName).filter((name) => name !== '');
  const index = parts.slice(0, -1).findLastIndex((part) => names.includes(projectName(part)));
  return index < 0 ? undefined : parts.slice(index + 1);
}

/**
 * Returns a path from the Compose file's folder, without `.` and `..`, or undefined if it leaves
 * that folder. `docker compose config` prints absolute paths even for files in the folder.
 */
export function pathInside(path: string, folder: Folder): string | undefined {
  const parts: string[] = [];
  for (const part of partsOf(path)) {
    if (part !== '..') parts.push(part);
    else if (parts.pop() === undefined) return undefined;
  }
  return (isAbsolute(path) ? partsBelow(parts, folder) : parts)?.join('/') || undefined;
}
