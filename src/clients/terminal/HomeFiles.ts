import type { FileNode, Mount } from '../../engine/shell/FileSystem.ts';
import { absolutePath, childPath, dirName, isWithin } from '../../engine/shell/paths.ts';
import { MemoryFiles } from '../../engine/shell/system/MemoryFiles.ts';
import { FileError } from '../../engine/shell/ToolError.ts';
import type { Storable } from './Storable.ts';
import type { TerminalFiles } from './Workstation.ts';

/** A file of the host that can be listed, but neither read nor replaced. */
export interface UnreadableFile {
  readonly reason: string;
  readonly size: number;
}

/** A change that only the shell sees. */
export type UnstoredChange = 'write' | 'mode' | 'remove';

/**
 * The files that a shell shares with its host: the page's editor, or a real folder. Names are
 * relative to `directory`, or absolute outside of it.
 */
export interface ShellFiles {
  /** Where the files appear and the shell starts; `/root` when absent. */
  readonly directory?: string;
  /** The path of `~`; `/root` when absent. */
  readonly home?: string;
  /** Returns the host's spelling of a name below `directory`, if it treats several as the same. */
  readonly normalize?: (name: string) => string;
  readonly names: () => readonly string[];
  /** Returns the entries of a directory ('' is the top), for hosts with too many files for `names`. */
  readonly list?: (name: string) => readonly string[] | undefined;
  readonly read: (name: string) => string | UnreadableFile | undefined;
  /** Returns the permission bits of a file, if the host has any. */
  readonly modeOf?: (name: string) => number | undefined;
  /** Returns whether `write` takes a file. Without it, the host takes those below `directory`. */
  readonly stores?: (name: string) => boolean;
  /** Replaces a file or creates it. */
  readonly write: (name: string, text: string) => void;
  /** Creates a directory that `stores` accepts. Without it, an empty directory exists only in the shell. */
  readonly makeDirectory?: (name: string) => void;
  /** Without it, `rm` hides a file from this shell only. */
  readonly remove?: (name: string) => void;
  /** Is told when a program uses the content of a file, also of one that only the shell has. */
  readonly onRead?: (name: string, text: string) => void;
  /** Is told when such a file is written. A removed one has the text ''. */
  readonly onWritten?: (name: string, text: string) => void;
  /** Is told of each change that does not reach the host. */
  readonly onUnstored?: (name: string, change: UnstoredChange) => void;
}

/** The paths that the user has written or removed. Of the host's files, it has no content. */
export type SavedFiles = readonly {
  readonly path: string;
  readonly node: FileNode | undefined;
  readonly isPrivate: boolean;
}[];

/** The home directory on the nodes and in the page. */
export const HOME = '/root';

/** Paths that are never looked up on the host. */
const SYSTEM = /^\/(?:(?:usr\/(?:local\/)?)?s?bin|dev|proc|sys)(?:\/|$)/;

function asFileError(name: string, change: () => void): void {
  try {
    change();
  } catch (error) {
    throw new FileError(name, (error as Error).message);
  }
}

/** The host's files within a file system in memory, which also keeps modes and empty directories. */
export class HomeFiles implements TerminalFiles, Storable<SavedFiles> {
  onChange: (() => void) | undefined;
  readonly directory: string;
  readonly home: string;
  readonly #host: ShellFiles | undefined;
  readonly #memory: MemoryFiles;
  /** Paths whose content is in memory, or that were removed there. */
  readonly #private = new Set<string>();
  readonly #changed = new Set<string>();
  readonly #plain: FileNode;
  /** The real file that the last write emptied, with what it held. */
  #emptied: { readonly path: string; readonly text: string } | undefined;

  constructor(host: ShellFiles | undefined, now: number) {
    this.#host = host;
    this.directory = host?.directory ?? HOME;
    this.home = host?.home && !SYSTEM.test(host.home) ? host.home : HOME;
    this.#memory = new MemoryFiles(
      [
        this.directory,
        this.home,
        HOME,
        '/etc',
        '/home',
        '/opt',
        '/srv',
        '/usr/local/bin',
        '/var/log',
        '/var/tmp',
      ],
      now,
    );
    this.#plain = { kind: 'file', text: '', mode: 0o644, uid: 0, gid: 0, modifiedAt: now };
  }

  get(typed: string): FileNode | undefined {
    const path = this.#normal(typed);
    const node = this.#nodeAt(path);
    const onRead = this.#host?.onRead;
    if (!onRead || node?.kind !== 'file') return node;
    const name = this.#nameOf(path);
    // Programs such as `ls` and `rm` get the node too, but never look at its text.
    return {
      ...node,
      get text() {
        onRead(name, node.text);
        return node.text;
      },
    };
  }

  #nodeAt(path: string): FileNode | undefined {
    const own = this.#memory.get(path);
    if (own?.kind === 'directory' || this.#private.has(path) || SYSTEM.test(path)) return own;
    const content = this.#host?.read(this.#nameOf(path));
    const mode = content === undefined ? undefined : this.#host?.modeOf?.(this.#nameOf(path));
    const node = own ?? { ...this.#plain, mode: mode ?? this.#plain.mode };
    if (typeof content === 'string') return { ...node, text: content };
    if (content) return { ...node, text: '', zeros: content.size, unreadable: content.reason };
    return this.#isHostDirectory(path) ? this.#memory.get('/') : undefined;
  }

  list(typed: string): readonly string[] {
    const path = this.#normal(typed);
    const shared = (this.#hostEntries(path) ?? []).filter(
      (name) => !this.#private.has(childPath(path, name)),
    );
    const own = this.#memory.list(path).filter((name) => this.get(childPath(path, name)));
    return [...new Set([...shared, ...own])];
  }

  put(typed: string, given: FileNode): void {
    const [path, node] = [this.#normal(typed), { ...given }];
    if (path !== typed) this.#keepParents(path);
    const old = this.#host?.onUnstored && this.#nodeAt(path);
    if (old && old.mode !== node.mode && !this.#private.has(path)) this.noteUnstored(path, 'mode');
    // Only its mode, owner or time has changed.
    if (node.unreadable)
      return this.#memory.put(path, { ...node, zeros: undefined, unreadable: undefined });
    if (this.#host && this.#isShared(this.#host, path, node)) {
      this.#share(this.#host, path, node.text);
    } else if (node.kind !== 'directory') {
      this.remove(path, true);
      this.noteUnstored(path, 'write');
    } else if (this.#host?.makeDirectory && !old) this.#shareDirectory(this.#host, path);
    this.#memory.put(path, node);
    this.#noteChange(path, node.text);
  }

  spare(path: string, inputs: readonly string[]): void {
    if (this.#emptied?.path !== path || !inputs.some((p) => this.get(p)?.unreadable)) return;
    this.#host?.write(this.#nameOf(path), this.#emptied.text);
    // The shell still sees it empty, so that output replaces the old content.
    this.#private.add(path);
  }

  /** With `isReplaced`, the shell has its own file in place of the host's, which stays hidden. */
  remove(typed: string, isReplaced = false): void {
    const path = this.#normal(typed);
    const hide = isReplaced || !this.#host?.remove;
    if (hide && !isReplaced && this.#isOnHost(path)) this.noteUnstored(path, 'remove');
    this.#keepParents(path);
    if (!this.#private.delete(path)) this.#host?.remove?.(this.#nameOf(path));
    this.#memory.remove(path);
    if (hide) this.#private.add(path);
    this.#noteChange(path);
  }

  save(): SavedFiles {
    return [...this.#changed].map((path) => {
      const [node, isPrivate] = [this.#memory.get(path), this.#private.has(path)];
      return { path, node: node && !isPrivate ? { ...node, text: '' } : node, isPrivate };
    });
  }

  load(saved: SavedFiles): void {
    for (const { path: stored, node, isPrivate } of saved) {
      const path = this.#normal(stored);
      this.#changed.add(path);
      if (isPrivate) this.#private.add(path);
      if (node) this.#keepParents(path);
      if (node) this.#memory.put(path, node);
      else this.#memory.remove(path);
    }
  }

  mounts(): readonly Mount[] {
    return this.#memory.mounts();
  }

  provide(path: string, text: string): void {
    this.#keepParents(path);
    this.#private.add(path);
    this.#memory.put(path, { ...this.#plain, text });
  }

  discover(path: string): void {
    if (!this.get(dirName(path)) && this.get(path)) this.#keepParents(path);
  }

  /** Adds a directory that every shell has, with its parents. */
  protected provideDirectory(path: string): void {
    this.#keepParents(path);
    this.#memory.put(path, this.#memory.get('/')!);
  }

  protected noteUnstored(path: string, change: UnstoredChange): void {
    this.#host?.onUnstored?.(this.#nameOf(path), change);
  }

  #normal(path: string): string {
    const normalize = this.#host?.normalize;
    return normalize && isWithin(path, this.directory) ? absolutePath('/', normalize(path)) : path;
  }

  #noteChange(path: string, text = ''): void {
    this.#changed.add(path);
    this.#host?.onWritten?.(this.#nameOf(path), text);
    this.onChange?.();
  }

  #isShared(host: ShellFiles, path: string, node: FileNode): boolean {
    if (node.kind !== 'file' || node.zeros) return false;
    const name = this.#nameOf(path);
    if (host.stores) return name !== path && host.stores(name);
    return name !== path || host.names().includes(name);
  }

  #share(host: ShellFiles, path: string, text: string): void {
    const name = this.#nameOf(path);
    const old = host.read(name);
    if (typeof old === 'object') throw new FileError(name, old.reason);
    asFileError(name, () => host.write(name, text));
    this.#emptied = old && text === '' ? { path, text: old } : undefined;
    this.#private.delete(path);
  }

  #shareDirectory(host: ShellFiles, path: string): void {
    const name = this.#nameOf(path);
    // A file that `rm` has only hidden may be in its place.
    const isShared = name !== path && host.stores?.(name) && host.read(name) === undefined;
    if (isShared) asFileError(name, () => host.makeDirectory?.(name));
    else this.noteUnstored(path, 'write');
  }

  #isOnHost(path: string): boolean {
    if (SYSTEM.test(path)) return false;
    return this.#host?.read(this.#nameOf(path)) !== undefined || this.#isHostDirectory(path);
  }

  #keepParents(path: string): void {
    for (let p = dirName(path); !this.#memory.get(p); p = dirName(p))
      this.#memory.put(p, this.#memory.get('/')!);
  }

  #nameOf(path: string): string {
    return isWithin(path, this.directory) ? path.slice(childPath(this.directory, '').length) : path;
  }

  #isHostDirectory(path: string): boolean {
    if (this.#host?.list || !isWithin(path, this.directory))
      return this.#hostEntries(path) !== undefined;
    // This is asked for each parent of each file, so it must not list thousands of names.
    const [relative, absolute] = [`${this.#nameOf(path)}/`, `${path}/`];
    return (this.#host?.names() ?? []).some(
      (n) => n.startsWith(relative) || n.startsWith(absolute),
    );
  }

  #hostEntries(path: string): readonly string[] | undefined {
    if (SYSTEM.test(path)) return undefined;
    if (this.#host?.list) return this.#host.list(this.#nameOf(path));
    const prefix = childPath(path, '');
    const paths = (this.#host?.names() ?? []).map((n) =>
      n.startsWith('/') ? n : childPath(this.directory, n),
    );
    const below = paths.filter((p) => p.startsWith(prefix));
    return below.length > 0 ? below.map((p) => p.slice(prefix.length).split('/')[0]!) : undefined;
  }
}
