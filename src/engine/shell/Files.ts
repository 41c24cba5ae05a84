import { memoize } from '../sim/memoize.ts';
import type { FileNode, FileSystem, Mount, User } from './FileSystem.ts';
import { checkLength } from './limits.ts';
import { absolutePath, childPath, dirName, isWithin } from './paths.ts';
import { FileError } from './ToolError.ts';

/** Permission bits of one class of users. */
export const ACCESS = { read: 4, write: 2, execute: 1 } as const;

/** The C library's text for ENOENT. */
export const NO_SUCH_FILE = 'No such file or directory';

const DENIED = 'Permission denied';
const NOT_PERMITTED = 'Operation not permitted';
const LINKS_MAX = 40;
const PATH_MAX = 1024;
const SET_GID = 0o2000;
const STICKY = 0o1000;

/** The process on whose behalf files are accessed. */
export interface FileUser {
  readonly cwd: string;
  readonly user: User;
  readonly umask: number;
}

/** Returns `/a`, `/a/b` for `/a/b`. The same strings are found faster than equal ones. */
const stepsTo = memoize((whole): readonly string[] => {
  let path = '/';
  return whole
    .split('/')
    .slice(1)
    .map((name) => (path = childPath(path, name)));
});

/**
 * A file system as one process sees it: relative paths, links, permissions and read-only mounts.
 * Methods throw `FileError`.
 */
export class Files {
  readonly #fs: FileSystem;
  readonly #process: FileUser;
  readonly #now: number;

  constructor(fs: FileSystem, process: FileUser, now: number) {
    this.#fs = fs;
    this.#process = process;
    this.#now = now;
  }

  /** Returns the absolute path without links. The last component need not exist. */
  realPath(name: string, followLast = true): string {
    if (name === '') throw new FileError(name, NO_SUCH_FILE);
    const whole = absolutePath(this.#process.cwd, name);
    if (whole.length > PATH_MAX) throw new FileError(name, 'File name too long');
    let rest = stepsTo(whole);
    let path = '/';
    for (let links = 0, i = 0; i < rest.length;) {
      const next = rest[i++]!;
      const node = this.#fs.get(next);
      const isLast = i === rest.length && !(node && name.endsWith('/'));
      if (node?.kind === 'link' && (followLast || !isLast)) {
        if (++links > LINKS_MAX) throw new FileError(name, 'Too many levels of symbolic links');
        rest = stepsTo(absolutePath(path, node.text) + rest.at(-1)!.slice(next.length));
        path = '/';
        i = 0;
        continue;
      }
      path = next;
      if (isLast) break;
      if (!node) throw new FileError(name, NO_SUCH_FILE);
      if (node.kind !== 'directory') throw new FileError(name, 'Not a directory');
      if (!this.allows(node, ACCESS.execute)) throw new FileError(name, DENIED);
    }
    return path;
  }

  /** Returns the node at a path. */
  stat(name: string, followLast = true): FileNode {
    const node = this.#fs.get(this.realPath(name, followLast));
    if (!node) throw new FileError(name, NO_SUCH_FILE);
    return node;
  }

  /** Like `stat`, but returns undefined instead of throwing. */
  find(name: string, followLast = true): FileNode | undefined {
    try {
      return this.#fs.get(this.realPath(name, followLast));
    } catch (error) {
      if (error instanceof FileError) return undefined;
      throw error;
    }
  }

  /** Returns whether the mode of a node gives the process one kind of `ACCESS`. */
  allows(node: FileNode, access: number): boolean {
    const { uid } = this.#process.user;
    if (uid === 0) {
      return access !== ACCESS.execute || node.kind === 'directory' || (node.mode & 0o111) !== 0;
    }
    const shift = node.uid === uid ? 6 : this.#isInGroup(node.gid) ? 3 : 0;
    return ((node.mode >> shift) & access) !== 0;
  }

  /** Returns the node of a file that the process may read. */
  open(name: string): FileNode {
    const node = this.stat(name);
    if (!this.allows(node, ACCESS.read)) throw new FileError(name, DENIED);
    if (node.kind === 'directory') throw new FileError(name, 'Is a directory');
    if (node.unreadable) throw new FileError(name, node.unreadable);
    return node;
  }

  /** Returns the content of a file. */
  read(name: string): string {
    const { text, zeros = 0 } = this.open(name);
    checkLength(text.length + zeros);
    return text + '\0'.repeat(zeros);
  }

  /** Returns the sorted names in a directory. */
  list(name: string): readonly string[] {
    const node = this.stat(name);
    if (node.kind !== 'directory') throw new FileError(name, 'Not a directory');
    if (!this.allows(node, ACCESS.read)) throw new FileError(name, DENIED);
    return this.#fs.list(this.realPath(name)).toSorted();
  }

  /** Creates or replaces a file: `text`, followed by `zeros` zero bytes. */
  write(name: string, text: string, zeros = 0): void {
    checkLength(text.length);
    const path = this.realPath(name);
    const old = this.#fs.get(path);
    if (old?.kind === 'directory') throw new FileError(name, 'Is a directory');
    if (old) this.#checkWritable(name, path, old);
    const { kind, mode, uid, gid } = old ?? this.#newNode(name, path, 'file');
    const node = { kind, text, mode, uid, gid, modifiedAt: this.#now };
    this.#fs.put(path, zeros > 0 ? { ...node, zeros } : node);
  }

  /** Appends to a file, which is created if necessary. */
  append(name: string, text: string): void {
    const old = this.find(name);
    if (old?.unreadable) throw new FileError(name, old.unreadable);
    this.write(name, (old?.text ?? '') + text, old?.zeros);
  }

  /** Returns whether two names lead into the same volume, and it can fill up. */
  shareSpace(a: string, b: string): boolean {
    const [first, second] = [a, b].map((name) => this.mountOf(this.realPath(name)));
    return first?.sizeBytes !== undefined && first.path === second?.path;
  }

  /** Gives a file its new name in the same volume, which needs no space. The caller removes the old one. */
  rename(node: FileNode, name: string): void {
    this.write(name, '');
    this.#fs.put(this.realPath(name), node, true);
  }

  /** Creates a directory. */
  makeDirectory(name: string): void {
    const path = this.realPath(name, false);
    this.#fs.put(path, this.#newNode(name, path, 'directory'));
  }

  /** Creates a directory and its missing parents. */
  makeDirectories(name: string): void {
    if (this.find(name)?.kind === 'directory') return;
    const parent = dirName(name);
    if (parent !== name && name.length <= PATH_MAX && !this.find(parent)) {
      this.makeDirectories(parent);
    }
    this.makeDirectory(name);
  }

  /** Creates a symbolic link. */
  link(name: string, target: string): void {
    const path = this.realPath(name, false);
    this.#fs.put(path, { ...this.#newNode(name, path, 'link'), text: target, mode: 0o777 });
  }

  /** Removes a file, a link or an empty directory. */
  remove(name: string): void {
    const node = this.stat(name, false);
    const path = this.realPath(name, false);
    const parent = this.#fs.get(dirName(path))!;
    this.#checkWritable(name, dirName(path), parent);
    if (this.mountOf(path)?.path === path) throw new FileError(name, 'Device or resource busy');
    if ((parent.mode & STICKY) !== 0 && !this.#owns(node) && !this.#owns(parent)) {
      throw new FileError(name, NOT_PERMITTED);
    }
    if (node.kind === 'directory' && this.#fs.list(path).length > 0) {
      throw new FileError(name, 'Directory not empty');
    }
    this.#fs.remove(path);
  }

  /** Changes mode, owner or time of a node. */
  change(name: string, to: Partial<Pick<FileNode, 'mode' | 'uid' | 'gid' | 'modifiedAt'>>): void {
    const old = this.stat(name);
    const path = this.realPath(name);
    this.#checkMount(name, path);
    const node = { ...old, ...to };
    const givesAway = node.uid !== old.uid || (node.gid !== old.gid && !this.#isInGroup(node.gid));
    if ((to.mode ?? to.uid ?? to.gid) === undefined) {
      if (!this.#owns(old)) this.#checkWritable(name, path, old);
    } else if (!this.#owns(old) || (givesAway && this.#process.user.uid !== 0)) {
      throw new FileError(name, NOT_PERMITTED);
    }
    this.#fs.put(path, node);
  }

  /** Returns all mounts. */
  mounts(): readonly Mount[] {
    return this.#fs.mounts();
  }

  /** Returns the innermost mount that contains an absolute path. */
  mountOf(path: string): Mount | undefined {
    let found: Mount | undefined;
    for (const mount of this.#fs.mounts()) {
      const isInner = mount.path.length >= (found?.path.length ?? 0);
      if (isInner && isWithin(path, mount.path)) found = mount;
    }
    return found;
  }

  #owns(node: FileNode): boolean {
    const { uid } = this.#process.user;
    return uid === 0 || uid === node.uid;
  }

  #isInGroup(gid: number): boolean {
    const { user } = this.#process;
    return user.gid === gid || user.groups.includes(gid);
  }

  #checkMount(name: string, path: string): void {
    if (this.mountOf(path)?.readOnly) throw new FileError(name, 'Read-only file system');
  }

  #checkWritable(name: string, path: string, node: FileNode): void {
    this.#checkMount(name, path);
    if (!this.allows(node, ACCESS.write)) throw new FileError(name, DENIED);
  }

  #newNode(name: string, path: string, kind: FileNode['kind']): FileNode {
    if (this.#fs.get(path)) throw new FileError(name, 'File exists');
    const parent = this.#fs.get(dirName(path))!;
    this.#checkWritable(name, path, parent);
    const { user, umask } = this.#process;
    const inherited = parent.mode & SET_GID;
    const mode = (kind === 'directory' ? 0o777 | inherited : 0o666) & ~umask;
    const gid = inherited === 0 ? user.gid : parent.gid;
    return { kind, text: '', mode, uid: user.uid, gid, modifiedAt: this.#now };
  }
}
