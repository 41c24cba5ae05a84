/** A file, directory or symbolic link. Plain immutable data. */
export interface FileNode {
  readonly kind: 'file' | 'directory' | 'link';
  /** Content of a file, or target of a link. Bytes that are not UTF-8: see `go/bytes.ts`. */
  readonly text: string;
  /** Bytes after `text` that count for the size and are not stored (`dd`, `fallocate`). */
  readonly zeros?: number;
  /** Why the content of a real file is not available; `zeros` then gives its size. */
  readonly unreadable?: string;
  /** Permission bits: `0o644`. */
  readonly mode: number;
  readonly uid: number;
  readonly gid: number;
  /** Time of the last change, µs since 1970. */
  readonly modifiedAt: number;
  /** A volume that an image declares does not cover this directory. */
  readonly staysVisible?: true;
}

/** A mount point, as `mount` and `df` list it. */
export interface Mount {
  readonly path: string;
  /** `overlay`, `tmpfs`, `/dev/vda1`. */
  readonly device: string;
  /** `overlay`, `tmpfs`, `ext4`. */
  readonly type: string;
  readonly readOnly: boolean;
  readonly sizeBytes?: number;
}

/**
 * Storage of files. Paths are absolute and normalized, without a trailing slash. It checks
 * nothing: `Files` resolves links and enforces permissions, read-only mounts and size limits.
 */
export interface FileSystem {
  /** Returns a node for `/` and for every parent of an existing path too. */
  get(path: string): FileNode | undefined;
  /** Returns the names in a directory, in any order. */
  list(path: string): readonly string[];
  /**
   * Creates or replaces a node in an existing directory. A directory keeps its entries. Throws when
   * the volume is full, unless the content only gets a new name in it.
   */
  put(path: string, node: FileNode, isRenamed?: boolean): void;
  /** Removes a file, a link or an empty directory. */
  remove(path: string): void;
  /** Returns all mounts, including `/`. */
  mounts(): readonly Mount[];
}

/** The identity of a process. */
export interface User {
  readonly uid: number;
  readonly gid: number;
  /** Supplementary groups. */
  readonly groups: readonly number[];
}
