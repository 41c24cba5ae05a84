import { ACCESS } from '../../Files.ts';
import type { FileNode } from '../../FileSystem.ts';
import { checkCount } from '../../limits.ts';
import { childPath } from '../../paths.ts';
import { byteLength } from '../../../go/bytes.ts';
import type { ToolContext } from '../../Tool.ts';

/** A node that a walk has reached. */
export interface Entry {
  readonly path: string;
  readonly node: FileNode;
  readonly depth: number;
}

/** How a tree is walked. */
export interface WalkOptions {
  readonly followsLinks?: boolean;
  /** A directory comes after its entries. */
  readonly entriesFirst?: boolean;
  readonly maxDepth?: number;
  /** Directories that cannot be read are skipped without a message. */
  readonly quiet?: boolean;
}

/** Returns a path and all that is below it, in the order of names. */
export function walk(c: ToolContext, root: string, options: WalkOptions = {}): readonly Entry[] {
  const { followsLinks = false, entriesFirst = false, maxDepth = Infinity } = options;
  const entries: Entry[] = [];
  const visit = (path: string, depth: number): void => {
    const node = c.files.find(path, followsLinks) ?? c.files.stat(path, false);
    checkCount(entries.length);
    c.spend(2 + depth);
    if (!entriesFirst) entries.push({ path, node, depth });
    if (node.kind === 'directory' && depth < maxDepth) {
      if (c.files.allows(node, ACCESS.read)) {
        for (const name of c.files.list(path)) visit(childPath(path, name), depth + 1);
      } else if (!options.quiet) c.err(`${c.name}: ${path}: Permission denied\n`);
    }
    if (entriesFirst) entries.push({ path, node, depth });
  };
  visit(root, 0);
  return entries;
}

/** Returns the size of a node in bytes. */
export function nodeBytes(node: FileNode): number {
  return node.kind === 'directory' ? 4096 : byteLength(node.text) + (node.zeros ?? 0);
}

/** Returns the bytes of the disk blocks that a node takes. */
export function diskUsage(node: FileNode): number {
  return node.kind === 'link' ? 0 : Math.ceil(nodeBytes(node) / 4096) * 4096;
}
