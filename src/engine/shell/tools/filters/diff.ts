import { toBytes } from '../../../go/bytes.ts';
import { formatTime } from '../../text/formatTime.ts';
import type { LineEdit } from '../../text/lineChanges.ts';
import { lineEdits } from '../../text/lineChanges.ts';
import type { Tool, ToolContext } from '../../Tool.ts';
import { FileError, ToolError } from '../../ToolError.ts';
import { printLines, readOperand } from '../input.ts';
import { parseOptions } from '../options.ts';
import type { Options } from '../options.ts';
import { childPath } from '../../paths.ts';

interface Edit extends LineEdit {
  readonly line: string;
}

function readBoth(c: ToolContext, names: readonly string[]): readonly [string, string] {
  if (names.length !== 2) throw new ToolError('two files are required', 2);
  try {
    return [readOperand(c, names[0]!), readOperand(c, names[1]!)];
  } catch (error) {
    throw error instanceof FileError ? new ToolError(error.message, 2) : error;
  }
}

/** Compares the lines of two texts by their keys. */
function editsOf(c: ToolContext, texts: readonly string[], key: (line: string) => string): Edit[] {
  const [left = [], right = []] = texts.map((t): string[] => t.match(/[^\n]+\n?|\n/g) ?? []);
  const [x, y] = [left.map(key), right.map(key)];
  c.spend((x.length * y.length) / 10);
  return lineEdits(x, y).map((edit) => {
    const line = edit.mark === '+' ? right[edit.b]! : left[edit.a]!;
    return {
      ...edit,
      line: line.endsWith('\n') ? line : `${line}\n\\ No newline at end of file\n`,
    };
  });
}

function hunksOf(edits: readonly Edit[], context: number): readonly (readonly Edit[])[] {
  const ranges: [number, number][] = [];
  for (const [i, { mark }] of edits.entries()) {
    if (mark === ' ') continue;
    const last = ranges.at(-1);
    if (last && i - context <= last[1]) last[1] = i + context + 1;
    else ranges.push([Math.max(0, i - context), i + context + 1]);
  }
  return ranges.map((range) => edits.slice(...range));
}

function hunkText(hunk: readonly Edit[], isUnified: boolean): string {
  const [old, fresh] = [hunk.filter((e) => e.mark !== '+'), hunk.filter((e) => e.mark !== '-')];
  const range = (before: number, count: number): string => {
    if (count === 0) return `${before}${isUnified ? ',0' : ''}`;
    return count === 1 ? `${before + 1}` : `${before + 1},${isUnified ? count : before + count}`;
  };
  const [from, to] = [range(hunk[0]!.a, old.length), range(hunk[0]!.b, fresh.length)];
  if (isUnified) return `@@ -${from} +${to} @@\n${hunk.map((e) => e.mark + e.line).join('')}`;
  const sides = [old.map((e) => `< ${e.line}`).join(''), fresh.map((e) => `> ${e.line}`).join('')];
  const letter = old.length === 0 ? 'a' : fresh.length === 0 ? 'd' : 'c';
  return `${from}${letter}${to}\n${sides.filter(Boolean).join('---\n')}`;
}

function diffFiles(c: ToolContext, o: Options, names: readonly string[], title: string): number {
  const texts = readBoth(c, names);
  if (texts[0] === texts[1]) return 0;
  const key = (line: string): string =>
    (o.has('i') ? line.toLowerCase() : line).replace(/\s/g, o.has('w') ? '' : '$&');
  const isUnified = c.busybox || o.has('u') || o.has('U');
  const hunks = hunksOf(editsOf(c, texts, key), isUnified ? o.number('U', 3) : 0);
  if (hunks.length === 0) return 0;
  const [first, second] = names.map(
    (n) => n + (c.busybox ? '' : formatTime('\t%F %T.%N %z', c.files.find(n)?.modifiedAt ?? c.now)),
  );
  const header = isUnified ? `--- ${first}\n+++ ${second}\n` : '';
  if (o.has('q')) c.out(`Files ${names.join(' and ')} differ\n`);
  else c.out(title + header + hunks.map((hunk) => hunkText(hunk, isUnified)).join(''));
  return 1;
}

function diffPaths(c: ToolContext, o: Options, paths: readonly string[], isTop: boolean): number {
  if (paths.length !== 2 || paths.some((path) => c.files.find(path)?.kind !== 'directory')) {
    const words = ['diff', ...c.args.filter((arg) => !o.operands.includes(arg)), ...paths];
    return diffFiles(c, o, paths, isTop || c.busybox ? '' : `${words.join(' ')}\n`);
  }
  if (!isTop && !o.has('r'))
    return printLines(c, [`Common subdirectories: ${paths.join(' and ')}`]);
  let code = 0;
  for (const name of [...new Set(paths.flatMap((path) => c.files.list(path)))].sort()) {
    const [first, second] = paths.filter((path) => c.files.find(childPath(path, name), false));
    if (!second) c.out(`Only in ${first}: ${name}\n`);
    code |= second
      ? diffPaths(
          c,
          o,
          paths.map((path) => childPath(path, name)),
          false,
        )
      : 1;
  }
  return code;
}

/** `diff` of two files or directories. */
export const diff: Tool = (c) => {
  const o = parseOptions(c.args, 'u|unified U= q|brief r|recursive i w');
  return diffPaths(c, o, o.operands, true);
};

/** `cmp`. */
export const cmp: Tool = (c) => {
  const o = parseOptions(c.args, 's|silent|quiet');
  const texts = readBoth(c, o.operands);
  if (texts[0] === texts[1] || o.has('s')) return texts[0] === texts[1] ? 0 : 1;
  const [a, b] = [toBytes(texts[0]), toBytes(texts[1])];
  const at = a.findIndex((byte, i) => byte !== b[i]);
  if (at < 0 || at === b.length) throw new ToolError(`EOF on ${o.operands[at < 0 ? 0 : 1]}`);
  const line = a.subarray(0, at).filter((byte) => byte === 10).length + 1;
  c.out(`${o.operands.join(' ')} differ: char ${at + 1}, line ${line}\n`);
  return 1;
};
