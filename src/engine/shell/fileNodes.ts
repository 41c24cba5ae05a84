import { SECOND } from '../sim/time.ts';
import type { FileNode } from './FileSystem.ts';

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
