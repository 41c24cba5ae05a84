import type { FileNode } from '../../../shell/FileSystem.ts';
import { baseName, dirName } from '../../../shell/paths.ts';
import { SECOND } from '../../../sim/time.ts';

/** The time of files in images: 2025-01-01. */
const BUILT_AT = 1_735_689_600 * SECOND;

/** Returns a file that belongs to root. */
export function fileNode(text: string, mode = 0o644): FileNode {
  return { kind: 'file', text, mode, uid: 0, gid: 0, modifiedAt: BUILT_AT };
}

/** Returns a directory that belongs to root. */
export function directoryNode(mode = 0o755): FileNode {
  return { ...fileNode('', mode), kind: 'directory' };
}

/** Returns a symbolic link. */
export function linkNode(target: string): FileNode {
  return { ...fileNode(target, 0o777), kind: 'link' };
}

/** Files that do not change, by absolute path. Missing parents are added. */
export class FileTree {
  readonly #nodes: Map<string, FileNode>;

  constructor(nodes: Readonly<Record<string, FileNode>>) {
    this.#nodes = new Map(Object.entries({ '/': directoryNode(), ...nodes }));
    for (const path of this.#nodes.keys()) {
      if (!this.#nodes.has(dirName(path))) this.#nodes.set(dirName(path), directoryNode());
    }
  }

  get(path: string): FileNode | undefined {
    return this.#nodes.get(path);
  }

  list(directory: string): readonly string[] {
    const paths = [...this.#nodes.keys()];
    return paths.filter((path) => path !== '/' && dirName(path) === directory).map(baseName);
  }
}
