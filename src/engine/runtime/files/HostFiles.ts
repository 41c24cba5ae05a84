import { directoryNode } from '../../shell/fileNodes.ts';
import type { FileNode } from '../../shell/FileSystem.ts';
import { absolutePath, childPath, dirName } from '../../shell/paths.ts';
import type { Disk } from './Disk.ts';
import { AREA } from './Disk.ts';
import type { FileTree } from './FileTree.ts';

/** Linux follows at most this many links. */
const LINKS_MAX = 40;

const DIRECTORY = directoryNode();

/** The files of a machine itself: its installation, under the changes on its disk. Paths are absolute. */
export class HostFiles {
  readonly #disk: Disk;
  readonly #installed: () => FileTree;
  readonly #write: (key: string, node: FileNode | null | undefined) => void;

  constructor(
    disk: Disk,
    installed: () => FileTree,
    write: (key: string, node: FileNode | null | undefined) => void,
  ) {
    this.#disk = disk;
    this.#installed = installed;
    this.#write = write;
  }

  /** The files before any change. */
  get installation(): FileTree {
    return this.#installed();
  }

  /** Returns whether nothing at or below a path was written or removed. It generates no file. */
  isAsInstalled(path: string): boolean {
    const key = AREA.host + path;
    return !this.#disk.entries.has(key) && !this.#disk.hasBelow(key);
  }

  /** Returns what the installation has put at a path. */
  installed(path: string): FileNode | undefined {
    return this.#installed().get(path);
  }

  /** Returns what is at a path, without following a link. */
  get(path: string): FileNode | undefined {
    const written = this.#disk.entries.get(AREA.host + path);
    if (written) return written;
    const installed = written === null ? undefined : this.#installed().get(path);
    return installed ?? (this.#hasFileBelow(path) ? DIRECTORY : undefined);
  }

  /** Returns what is at a path or at the end of its links. */
  find(given: string): FileNode | undefined {
    let path = absolutePath('/', given);
    for (let links = 0; links < LINKS_MAX; links++) {
      const node = this.get(path);
      if (node?.kind !== 'link') return node;
      path = absolutePath(dirName(path), node.text);
    }
    return undefined;
  }

  /** Returns the content of a file; undefined for a directory or a missing file. */
  text(path: string): string | undefined {
    const node = this.find(path);
    return node?.kind === 'file' ? node.text : undefined;
  }

  /** Returns the names in a directory, sorted. */
  list(path: string): readonly string[] {
    const written = this.#disk.list(AREA.host + path.replace(/\/$/, ''));
    const names = new Set([...this.#installed().list(path), ...written]);
    return [...names].filter((name) => this.get(childPath(path, name))).sort();
  }

  /** Returns everything, parents before their content. */
  entries(): readonly (readonly [path: string, node: FileNode])[] {
    const paths = new Set(Object.keys(this.#installed().entries()));
    this.#disk.entries.range(`${AREA.host}/`, `${AREA.host}0`, (_, key) => {
      paths.add(key.slice(AREA.host.length));
    });
    return [...paths].sort().flatMap((path) => {
      const node = this.get(path);
      return node ? [[path, node] as const] : [];
    });
  }

  /** Creates or replaces a file. Missing parents exist from then on. */
  put(path: string, node: FileNode): void {
    this.#write(AREA.host + path, node);
  }

  /** Removes a file, a link or an empty directory. */
  remove(path: string): void {
    this.#write(AREA.host + path, this.#installed().get(path) ? null : undefined);
  }

  #hasFileBelow(path: string): boolean {
    const key = AREA.host + path;
    let found = false;
    this.#disk.entries.range(`${key}/`, `${key}0`, (node) => {
      found = node !== null;
      return !found;
    });
    return found;
  }
}
