import { NotModelled, ToolError } from '../../ToolError.ts';

/** An expression of `find`: an operator with its items, or a test or action with its arguments. */
export interface FindExpression {
  readonly name: string;
  readonly args: readonly string[];
  readonly items: readonly FindExpression[];
}

/** A command line of `find`. */
export interface FindCommand {
  readonly roots: readonly string[];
  readonly followsLinks: boolean;
  readonly expression: FindExpression;
  /** All tests and actions of the expression. */
  readonly leaves: readonly FindExpression[];
}

const WITHOUT_ARGUMENT = /^-(print0?|delete|empty|prune|depth|true|false|executable)$/;
const WITH_ARGUMENT =
  /^-(i?name|i?path|type|size|mtime|mmin|newer|perm|user|m(ax|in)depth|printf)$/;

const operator = (name: string, ...items: FindExpression[]): FindExpression => ({
  name,
  args: [],
  items,
});

function parseLeaf(name: string, words: string[]): FindExpression {
  if (!name.startsWith('-')) throw new ToolError(`paths must precede expression: \`${name}'`);
  if (WITHOUT_ARGUMENT.test(name)) return operator(name);
  if (name !== '-exec' && !WITH_ARGUMENT.test(name)) throw new NotModelled(`option ${name}`);
  const end = words.findIndex((w, i) => w === ';' || (w === '+' && words[i - 1] === '{}'));
  const args = words.splice(0, name === '-exec' ? end + 1 : 1);
  if (args.length === 0) throw new ToolError(`missing argument to \`${name}'`);
  return { name, args, items: [] };
}

/** Parses the arguments of `find`. An expression without an action gets `-print`. */
export function parseFind(args: readonly string[]): FindCommand {
  const words = [...args];
  const take = (...names: string[]): boolean => names.includes(words[0]!) && Boolean(words.shift());
  const followsLinks = take('-L');
  const first = words.findIndex((word) => /^(-.|[(!]$)/.test(word));
  const roots = words.splice(0, first < 0 ? words.length : first);
  const leaves: FindExpression[] = [];
  const primary = (): FindExpression => {
    if (words.length === 0 || words.length > 500) throw new ToolError('invalid expression');
    if (take('!', '-not')) return operator('!', primary());
    if (!take('(')) return leaves[leaves.push(parseLeaf(words.shift()!, words)) - 1]!;
    const inner = either();
    if (!take(')')) throw new ToolError("missing ')'");
    return inner;
  };
  const either = (): FindExpression => {
    const all = [primary()];
    while (take('-a', '-and') || !/^(-or?|\))$/.test(words[0] ?? ')')) all.push(primary());
    return operator('-o', operator('-a', ...all), ...(take('-o', '-or') ? [either()] : []));
  };
  const given = words.length > 0 ? either() : operator('-true');
  if (words.length > 0) throw new ToolError("you have too many ')'");
  const acts = leaves.some((leaf) => /^-(print|delete|exec$)/.test(leaf.name));
  const expression = acts ? given : operator('-a', given, operator('-print'));
  return { roots: roots.length > 0 ? roots : ['.'], followsLinks, expression, leaves };
}
