import type { FileSet } from '../../../engine/api/DockerCall.ts';
import { ASSUMED_MARKER, assumedText, readAssumed } from '../../../engine/shell/assumedFiles.ts';
import { directoryNode, fileNode } from '../../../engine/shell/fileNodes.ts';
import type { FileNode } from '../../../engine/shell/FileSystem.ts';
import { baseName } from '../../../engine/shell/paths.ts';
import { NotModelled } from '../../../engine/shell/ToolError.ts';
import { hashHex, hashValue } from '../../../engine/sim/hash.ts';
import type { Selected } from './buildContext.ts';

function assumedFrom(by: string, inputs: unknown): string {
  return assumedText({
    by,
    inputs: hashHex(hashValue(inputs)),
    yields: 'directories',
    sources: [],
  });
}

function assumedDirectory(text: string): Selected {
  return {
    name: '',
    files: { '': directoryNode(), [`/${ASSUMED_MARKER}`]: fileNode(text) },
    isAssumed: true,
  };
}

/** Returns what `ADD` would download; undefined for a local path. */
export function downloaded(source: string): Selected | undefined {
  if (!/^(?:\w+:\/\/|git@)/.test(source)) return undefined;
  const text = assumedFrom(`ADD ${source}`, source);
  if (/\.git(?:#|$)/.test(source)) return assumedDirectory(text);
  return {
    name: baseName(source.replace(/[?#].*/, '')),
    files: { '': fileNode(text, 0o600) },
    isAssumed: true,
  };
}

/** Returns what `ADD` makes of a local source: the content of an archive is assumed. */
export function unpacked(source: Selected): Selected {
  const { name, files } = source;
  const { text, zeros }: Partial<FileNode> = files[''] ?? {};
  return /\.(?:tar(?:\.\w+)?|tgz)$/.test(name)
    ? assumedDirectory(assumedFrom(`ADD ${name}`, [text, zeros]))
    : source;
}

/** Replaces the programs that were compiled on the user's computer, which cannot run here either. */
export function withAssumedPrograms(context: FileSet): FileSet {
  const replaced = (path: string, node: FileNode): FileNode => {
    const { text, zeros, mode, modifiedAt, unreadable } = node;
    if (readAssumed(text)) return { ...node, mode: 0o755 };
    const isProgram =
      text.startsWith('\u007FELF\u0002') || /\.[jw]ar$/.test(path) || (unreadable && mode & 0o111);
    if (node.kind !== 'file' || !isProgram) return node;
    return fileNode(assumedFrom(baseName(path), unreadable ? [zeros, modifiedAt] : text), mode);
  };
  return Object.fromEntries(
    Object.entries(context).map(([path, node]) => [path, replaced(path, node)]),
  );
}

/** Applies `--chmod`. */
export function withMode(files: FileSet, given: string | undefined): FileSet {
  if (!given) return files;
  if (!/^(?:[0-7]+|a?\+x)$/.test(given)) throw new NotModelled(`--chmod=${given}`);
  const modeOf = (old: number): number =>
    given.endsWith('x') ? old | 0o111 : Number.parseInt(given, 8);
  return Object.fromEntries(
    Object.entries(files).map(([path, node]) => [path, { ...node, mode: modeOf(node.mode) }]),
  );
}
