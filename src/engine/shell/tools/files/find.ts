import { MINUTE } from '../../../sim/time.ts';
import { ACCESS } from '../../Files.ts';
import { baseName, dirName, isWithin } from '../../paths.ts';
import { expandEscapes } from '../../text/escapes.ts';
import { matchesPattern } from '../../text/patterns.ts';
import type { Tool, ToolContext } from '../../Tool.ts';
import { NotModelled, ToolError } from '../../ToolError.ts';
import { nameOrId } from '../accounts.ts';
import { attempt, forOperands } from '../input.ts';
import { parseSize } from '../units.ts';
import { changedMode } from './modes.ts';
import type { FindCommand, FindExpression } from './parseFind.ts';
import { parseFind } from './parseFind.ts';
import type { Entry } from './walk.ts';
import { nodeBytes, walk } from './walk.ts';

interface Search {
  readonly entries: readonly Entry[];
  next: number;
  /** Results of the tests and actions so far for this entry; it is evaluated again after a child. */
  results: readonly boolean[];
  child?: number | undefined;
  /** The command of `-exec … {} +` with the paths so far. */
  batch: readonly string[];
  pruned?: string;
  code: number;
}

function compares(text: string, value: number): boolean {
  const [, sign, digits] = /^([-+]?)(\d+)[ckMG]?$/.exec(text) ?? [];
  if (!digits) throw new ToolError(`invalid argument \`${text}'`);
  return Math.sign(value - Number(digits)) === (sign ? Number(`${sign}1`) : 0);
}

function passes(
  c: ToolContext,
  { name, args: [arg = ''] }: FindExpression,
  { path, node }: Entry,
): boolean {
  if (name.endsWith('name')) return matchesPattern(arg, baseName(path), name === '-iname');
  if (name.endsWith('path')) return matchesPattern(arg, path, name === '-ipath');
  if (name === '-type') return arg.split(',').includes(node.kind[0]!);
  if (name === '-mmin') return compares(arg, Math.floor((c.now - node.modifiedAt) / MINUTE));
  if (name === '-mtime')
    return compares(arg, Math.floor((c.now - node.modifiedAt) / MINUTE / 1440));
  if (name === '-newer') return node.modifiedAt > c.files.stat(arg).modifiedAt;
  if (name === '-user') return [String(node.uid), nameOrId(c, 'passwd', node.uid)].includes(arg);
  if (name === '-executable') return c.files.allows(node, ACCESS.execute);
  if (name === '-empty')
    return (node.kind === 'directory' ? c.files.list(path).length : nodeBytes(node)) === 0;
  if (name === '-size') {
    const unit = arg.endsWith('c') ? 1 : /\d$/.test(arg) ? 512 : parseSize(`1${arg.at(-1)}`);
    return compares(arg, Math.ceil(nodeBytes(node) / unit));
  }
  if (name !== '-perm') return name !== '-false';
  const bits = changedMode({ ...node, mode: 0 }, arg.replace(/^[-/]/, ''));
  if (arg[0] === '/') return (node.mode & bits) !== 0;
  return (arg[0] === '-' ? node.mode & bits : node.mode) === bits;
}

function formatted(format: string, { path, node }: Entry): string {
  const fields = {
    p: path,
    f: baseName(path),
    h: dirName(path),
    s: nodeBytes(node),
    m: node.mode.toString(8),
  };
  return expandEscapes(format).replace(/%(.)/g, (all, key: keyof typeof fields) => {
    if (!(key in fields)) throw new NotModelled(`the format ${all}`);
    return String(fields[key]);
  });
}

/** Runs a test or action. Is undefined when it has started a child. */
function runLeaf(c: ToolContext, s: Search, leaf: FindExpression): boolean | undefined {
  const entry = s.entries[s.next]!;
  const [{ path }, { name, args }] = [entry, leaf];
  if (name === '-print' || name === '-print0') c.out(path + (name === '-print' ? '\n' : '\0'));
  else if (name === '-printf') c.out(formatted(args[0]!, entry));
  else if (name === '-prune') s.pruned = path;
  else if (name === '-delete') {
    if (path !== '.' && !attempt(c, `cannot delete '${path}'`, () => c.files.remove(path)))
      s.code = 1;
  } else if (name !== '-exec') return passes(c, leaf, entry);
  else if (args.at(-1) === '+')
    s.batch = [...(s.batch.length > 0 ? s.batch : args.slice(0, -2)), path];
  else s.child = c.spawn(args.slice(0, -1).map((arg) => arg.split('{}').join(path)));
  return s.child === undefined ? true : undefined;
}

function evaluate(c: ToolContext, s: Search, root: FindExpression): boolean | undefined {
  let used = 0;
  const visit = (e: FindExpression): boolean | undefined => {
    if (e.items.length === 0) {
      const result = s.results[used++] ?? runLeaf(c, s, e);
      if (result !== undefined && used > s.results.length) s.results = [...s.results, result];
      return result;
    }
    for (const item of e.items) {
      const result = visit(item);
      if (result !== undefined && e.name === '!') return !result;
      if (result !== (e.name === '-a')) return result;
    }
    return e.name === '-a';
  };
  return visit(root);
}

function newSearch(c: ToolContext, { roots, followsLinks, leaves }: FindCommand): Search {
  if (leaves.filter((l) => l.name === '-exec' && l.args.at(-1) === '+').length > 1) {
    throw new NotModelled('more than one -exec with +');
  }
  const value = (name: string): string | undefined => leaves.find((l) => l.name === name)?.args[0];
  const [minDepth, maxDepth] = [
    Number(value('-mindepth') ?? 0),
    Number(value('-maxdepth') ?? Infinity),
  ];
  const entriesFirst = leaves.some((l) => l.name === '-depth' || l.name === '-delete');
  let entries: readonly Entry[] = [];
  const code = forOperands(c, roots, c.busybox ? '%' : "'%'", (root) => {
    entries = entries.concat(walk(c, root, { followsLinks, entriesFirst, maxDepth }));
  });
  return {
    entries: entries.filter((e) => e.depth >= minDepth),
    next: 0,
    results: [],
    batch: [],
    code,
  };
}

/** `find`. */
export const find: Tool<Search> = (c) => {
  const command = parseFind(c.args);
  const s = { ...(c.state ?? newSearch(c, command)) };
  c.state = s;
  if (s.child !== undefined) {
    const code = c.reap(s.child);
    if (code === undefined) return { child: true };
    if (s.next === s.entries.length) return code === 0 ? s.code : 1;
    [s.child, s.results] = [undefined, [...s.results, code === 0]];
  }
  for (; s.next < s.entries.length; s.next++) {
    if (
      s.pruned !== undefined &&
      s.results.length === 0 &&
      isWithin(s.entries[s.next]!.path, s.pruned)
    )
      continue;
    if (evaluate(c, s, command.expression) === undefined) return { child: true };
    s.results = [];
  }
  if (s.batch.length === 0) return s.code;
  s.child = c.spawn(s.batch);
  return { child: true };
};
