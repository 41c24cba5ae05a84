import { checkCount } from '../../limits.ts';
import { expandEscapes } from '../../text/escapes.ts';
import { shellWord } from '../../text/quoting.ts';
import type { Tool, ToolContext } from '../../Tool.ts';
import { ToolError } from '../../ToolError.ts';
import { readOperand, splitLines } from '../input.ts';
import type { Options } from '../options.ts';
import { parseOptions } from '../options.ts';

const OPTIONS =
  '+0|null d|delimiter= n|max-args= L|max-lines= I= i|replace? P|max-procs= r|no-run-if-empty t|verbose a|arg-file=';
const PARALLEL_MAX = 64;

interface Batches {
  readonly batches: readonly (readonly string[])[];
  readonly next: number;
  readonly children: readonly number[];
  readonly code: number;
}

/** Splits a line at blanks, unless it is to stay `whole`, and removes quotes. */
function wordsOf(line: string, whole: boolean): readonly string[] {
  const words: string[] = [];
  let isOpen = false;
  for (const [item] of line.trimStart().matchAll(/"[^"]*"|'[^']*'|\\.|\s+|[^\s"'\\]+|./g)) {
    if (item === '"' || item === "'")
      throw new ToolError(`unmatched ${item === '"' ? 'double' : 'single'} quote`);
    const text = /^["']/.test(item) ? item.slice(1, -1) : item.replace(/^\\/, '');
    const separates = !whole && /^\s/.test(item);
    if (!separates) words.push((isOpen ? words.pop()! : '') + text);
    isOpen = !separates;
  }
  return words;
}

function batchesOf(c: ToolContext, o: Options, replaces: boolean): Batches['batches'] {
  const delimiter = o.has('0') ? '\0' : expandEscapes(o.value('d') ?? '');
  const lines = splitLines(c, readOperand(c, o.value('a') ?? '-'), delimiter || '\n')
    .map((line) => (delimiter ? [line] : wordsOf(line, replaces)))
    .filter((words) => words.length > 0);
  const items = o.has('L') ? lines : lines.flat().map((word) => [word]);
  checkCount(items.length);
  if (items.length === 0) return o.has('r') || replaces ? [] : [[]];
  const size = replaces ? 1 : Math.max(1, o.number('L', o.number('n', items.length)));
  const length = Math.ceil(items.length / size);
  return Array.from({ length }, (_, i) => items.slice(i * size, (i + 1) * size).flat());
}

/** `xargs`. */
export const xargs: Tool<Batches> = (c) => {
  const o = parseOptions(c.args, OPTIONS);
  const command = o.operands.length > 0 ? o.operands : ['echo'];
  const mark = o.value('I') ?? (o.has('i') ? o.value('i') || '{}' : undefined);
  const s = {
    ...(c.state ?? {
      batches: batchesOf(c, o, mark !== undefined),
      next: 0,
      children: [],
      code: 0,
    }),
  };
  const children: number[] = [];
  for (const pid of s.children) {
    const code = c.reap(pid);
    if (code === 255) throw new ToolError(`${command[0]}: exited with status 255; aborting`, 124);
    if (code === undefined) children.push(pid);
    else if (code !== 0) s.code = 123;
  }
  const parallel = Math.min(o.number('P', 1) || PARALLEL_MAX, PARALLEL_MAX);
  while (s.next < s.batches.length && children.length < parallel) {
    const words = s.batches[s.next++]!;
    const argv = mark
      ? command.map((arg) => arg.split(mark).join(words[0]))
      : [...command, ...words];
    if (o.has('t')) c.err(`${argv.map(shellWord).join(' ')}\n`);
    if (!c.which(argv[0]!)) throw new ToolError(`${argv[0]}: No such file or directory`, 127);
    children.push(c.spawn(argv, { stdin: '' }));
  }
  c.state = { ...s, children };
  return children.length > 0 ? { child: true } : s.code;
};
