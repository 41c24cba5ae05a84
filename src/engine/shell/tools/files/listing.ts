import type { FileNode } from '../../FileSystem.ts';
import { childPath } from '../../paths.ts';
import { formatTime } from '../../text/formatTime.ts';
import type { Tool, ToolContext } from '../../Tool.ts';
import { NotModelled } from '../../ToolError.ts';
import { nameOrId } from '../accounts.ts';
import { attempt, forOperands, printLines } from '../input.ts';
import type { Options } from '../options.ts';
import { parseOptions } from '../options.ts';
import { alignRows, humanSize } from '../units.ts';
import { modeText } from './modes.ts';
import { diskUsage, nodeBytes } from './walk.ts';

const TERMINAL_WIDTH = 80;

interface Listed {
  readonly name: string;
  readonly path: string;
  readonly node: FileNode;
}

const isLong = (o: Options): boolean => o.has('l') || o.has('n');

function linkCount(c: ToolContext, path: string, node: FileNode): number {
  if (node.kind !== 'directory') return 1;
  let names: readonly string[] = [];
  attempt(c, undefined, () => (names = c.files.list(path)));
  return (
    2 + names.filter((n) => c.files.find(childPath(path, n), false)?.kind === 'directory').length
  );
}

function label(o: Options, { name, node }: Listed): string {
  if (node.kind === 'directory') return o.has('F') || o.has('p') ? `${name}/` : name;
  if (node.kind === 'link' && isLong(o)) return `${name} -> ${node.text}`;
  if (!o.has('F')) return name;
  return name + (node.kind === 'link' ? '@' : (node.mode & 0o111) === 0 ? '' : '*');
}

function longRow(c: ToolContext, o: Options, item: Listed): readonly string[] {
  const { node } = item;
  const [links, names, bytes] = c.busybox ? [4, 8, o.has('h') ? 7 : 9] : [0, 0, 0];
  return [
    modeText(node),
    String(linkCount(c, item.path, node)).padStart(links),
    (o.has('n') ? String(node.uid) : nameOrId(c, 'passwd', node.uid)).padEnd(names),
    (o.has('n') ? String(node.gid) : nameOrId(c, 'group', node.gid)).padEnd(names),
    (o.has('h') ? humanSize(nodeBytes(node), c.busybox) : String(nodeBytes(node))).padStart(bytes),
    formatTime('%b %e %R', node.modifiedAt),
    label(o, item),
  ];
}

function inColumns(labels: readonly string[]): readonly string[] {
  const widest = labels.reduce((max, text) => Math.max(max, text.length), 0) + 2;
  const columns = Math.max(1, Math.floor(TERMINAL_WIDTH / widest));
  const height = labels.join('  ').length < TERMINAL_WIDTH ? 1 : Math.ceil(labels.length / columns);
  const rows: string[][] = [];
  for (const [i, text] of labels.entries()) (rows[i % height] ??= []).push(text);
  return alignRows(rows, '', '  ');
}

function sorted(o: Options, items: readonly Listed[]): readonly Listed[] {
  const key = ({ node }: Listed): number =>
    o.has('t') ? node.modifiedAt : o.has('S') ? nodeBytes(node) : 0;
  const all = items.toSorted(
    (a, b) => key(b) - key(a) || Number(a.name > b.name) - Number(a.name < b.name),
  );
  return o.has('r') ? all.reverse() : all;
}

function linesOf(c: ToolContext, o: Options, items: readonly Listed[]): readonly string[] {
  if (isLong(o))
    return alignRows(
      items.map((item) => longRow(c, o, item)),
      'lrllr',
    );
  const labels = items.map((item) => label(o, item));
  return (c.isTerminal(1) || o.has('C')) && !o.has('1') ? inColumns(labels) : labels;
}

function listDirectory(c: ToolContext, o: Options, directory: string): void {
  const names = c.files.list(directory).filter((n) => o.has('a') || o.has('A') || n[0] !== '.');
  const all = (o.has('a') ? ['.', '..', ...names] : names).map((name) => {
    const path = childPath(directory, name);
    return {
      name,
      path,
      node: c.files.find(path, o.has('L') || name === '.') ?? c.files.stat(path, false),
    };
  });
  const items = sorted(o, all);
  if (isLong(o)) {
    const bytes = items.reduce((sum, { node }) => sum + diskUsage(node), 0);
    c.out(`total ${o.has('h') ? humanSize(bytes, false) : bytes / 1024}\n`);
  }
  printLines(c, linesOf(c, o, items));
  for (const { name, path, node } of o.has('R') ? items : []) {
    if (node.kind !== 'directory' || name === '.' || name === '..') continue;
    c.out(`\n${path}:\n`);
    listDirectory(c, o, path);
  }
}

/** `ls`. */
export const ls: Tool = (c) => {
  const o = parseOptions(
    c.args,
    'l n a|all A h|human-readable d R|recursive r|reverse t S F p L 1 C color?',
  );
  const names = o.operands.length > 0 ? o.operands : ['.'];
  const found: Listed[] = [];
  let code = forOperands(c, names, c.busybox ? '%' : "cannot access '%'", (path) => {
    const follows = o.has('L') || !(isLong(o) || o.has('d') || o.has('F'));
    found.push({
      name: path,
      path,
      node: c.files.find(path, follows) ?? c.files.stat(path, false),
    });
  });
  const opens = ({ node }: Listed): boolean => node.kind === 'directory' && !o.has('d');
  const files = sorted(o, found).filter((item) => !opens(item));
  printLines(c, linesOf(c, o, files));
  for (const [i, { path }] of sorted(o, found.filter(opens)).entries()) {
    if (names.length > 1 || o.has('R')) c.out(`${i + files.length > 0 ? '\n' : ''}${path}:\n`);
    const subject = `cannot open ${c.busybox ? '' : 'directory '}'${path}'`;
    if (!attempt(c, subject, () => listDirectory(c, o, path))) code = 1;
  }
  return c.busybox ? code : 2 * code;
};

const STAT_FORMAT =
  '  File: %N\n  Size: %-10s\tBlocks: %-10b IO Block: 4096   %F\nAccess: (%04a/%A)  Uid: (%5u/%8U)   Gid: (%5g/%8G)\nModify: %y';

/** `stat`. */
export const stat: Tool = (c) => {
  const o = parseOptions(c.args, 'c|format= L|dereference');
  return forOperands(c, o.operands, "cannot stat '%'", (path) => {
    const node = c.files.stat(path, o.has('L'));
    const file = `regular ${nodeBytes(node) === 0 ? 'empty ' : ''}file`;
    const fields: Readonly<Record<string, string | number>> = {
      n: path,
      N: node.kind === 'link' ? `'${path}' -> '${node.text}'` : path,
      s: nodeBytes(node),
      b: diskUsage(node) / 512,
      F: { file, directory: 'directory', link: 'symbolic link' }[node.kind],
      a: node.mode.toString(8),
      A: modeText(node),
      h: linkCount(c, path, node),
      u: node.uid,
      U: nameOrId(c, 'passwd', node.uid),
      g: node.gid,
      G: nameOrId(c, 'group', node.gid),
      y: formatTime('%F %T.%N %z', node.modifiedAt),
      Y: formatTime('%s', node.modifiedAt),
      '%': '%',
    };
    const field = (all: string, width: string, key: string): string => {
      const text = fields[key]?.toString();
      if (text === undefined) throw new NotModelled(`the format ${all}`);
      return text.padEnd(-Number(width)).padStart(Number(width), width[0] === '0' ? '0' : ' ');
    };
    c.out(`${(o.value('c') ?? STAT_FORMAT).replace(/%(-?\d{0,3})(.)/g, field)}\n`);
  });
};
