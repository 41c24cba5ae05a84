import type { FileNode, FileSystem, Mount } from '../FileSystem.ts';
import { baseName, dirName } from '../paths.ts';

/** A file system in memory, for hosts that do not save their state. */
export class MemoryFiles implements FileSystem {
  readonly #nodes = new Map<string, FileNode>();

  /** Creates `/tmp` and the given directories, which all users may write to. */
  constructor(directories: readonly string[] = [], modifiedAt = 0) {
    const node: FileNode = { kind: 'directory', text: '', mode: 0o755, uid: 0, gid: 0, modifiedAt };
    for (const path of ['/tmp', ...directories]) {
      for (let p = path; !this.#nodes.has(p); p = dirName(p)) this.#nodes.set(p, node);
      this.#nodes.set(path, { ...node, mode: 0o1777 });
    }
  }

  get(path: string): FileNode | undefined {
    return this.#nodes.get(path);
  }

  list(path: string): readonly string[] {
    return [...this.#nodes.keys()].filter((p) => p !== '/' && dirName(p) === path).map(baseName);
  }

  put(path: string, node: FileNode): void {
    this.#nodes.set(path, node);
  }

  remove(path: string): void {
    this.#nodes.delete(path);
  }

  mounts(): readonly Mount[] {
    return [{ path: '/', device: 'tmpfs', type: 'tmpfs', readOnly: false }];
  }
}
