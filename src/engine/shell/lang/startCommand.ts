import { checkCount, PROCESSES_MAX } from '../limits.ts';
import type { Descriptor } from '../system/SystemState.ts';
import { shellWord } from '../text/quoting.ts';
import { matchesPattern } from '../text/patterns.ts';
import { compileRegex, quoteRegex } from '../text/Regex.ts';
import { NotModelled, ToolError } from '../ToolError.ts';
import { binaryTest, unaryTest } from '../tools/testTool.ts';
import { Expander, PendingSubstitution } from './Expander.ts';
import { redirect } from './redirect.ts';
import type { Shell } from './Shell.ts';
import type { FrameOf } from './ShellState.ts';
import { sourcesOf } from './ShellState.ts';
import { startSimple, trace } from './simpleCommand.ts';
import type { Command, CommandOf, Condition } from './syntax.ts';
import { indexed } from './Variables.ts';
import { textPart } from './WordConverter.ts';

/** The first descriptor of `<(…)`. */
const SUBSTITUTION_FD = 63;

function holds(sh: Shell, condition: Condition, x: Expander): boolean {
  const { operator } = condition;
  if ('items' in condition) {
    const test = (item: Condition): boolean => holds(sh, item, x);
    if (operator === '&&') return condition.items.every(test);
    return condition.items.some(test) === (operator === '||');
  }
  const [first = [], second] = condition.words;
  const left = x.text(first);
  if (operator === '-v') {
    const [name = '', index] = left.split(/[[\]]/);
    return sh.variables.get(name, index) !== undefined;
  }
  if (!second) return operator === '-o' ? sh.has(left) : unaryTest(sh.c, operator, left);
  const ignoreCase = sh.has('nocasematch');
  if (operator === '=~') {
    const match = compileRegex(x.text(second, quoteRegex), 'extended', ignoreCase).exec(left);
    sh.variables.set('BASH_REMATCH', indexed(match?.groups.map((g) => g ?? '') ?? []));
    return match !== undefined;
  }
  if (operator.endsWith('=')) {
    return matchesPattern(x.pattern(second), left, ignoreCase) === (operator !== '!=');
  }
  const right = x.text(second);
  if (!/^-(eq|ne|[lg][te])$/.test(operator)) return binaryTest(sh.c, left, operator, right);
  const number = (text: string): string => String(sh.variables.evaluate(text));
  try {
    return binaryTest(sh.c, number(left), operator, number(right));
  } catch (error) {
    sh.report(error, '[[: ');
    return false;
  }
}

function startTest(sh: Shell, command: CommandOf<'condition' | 'arithmetic'>, x: Expander): void {
  if (command.kind === 'condition') {
    if (sh.state.dialect !== 'dash') return sh.finish(holds(sh, command.condition, x) ? 0 : 1);
    sh.warn('[[: not found');
    return sh.finish(127);
  }
  const text = x.text(command.word).trim();
  if (!sh.isBash) {
    if (command.silent) throw new ToolError('syntax error: bad for loop variable', 2);
    sh.warn(`${text.split(/[ <>]/)[0]}: not found`);
    return sh.finish(127);
  }
  trace(sh, `(( ${text} ))`);
  if (command.silent) return void sh.variables.evaluate(text);
  try {
    return sh.finish(sh.variables.evaluate(text) === 0n ? 1 : 0);
  } catch (error) {
    return sh.finish(sh.report(error, '((: '));
  }
}

function startPipeline(sh: Shell, items: readonly Command[]): void {
  let input: Record<number, Descriptor> = {};
  const pids = items.map((item, i) => {
    if (i === items.length - 1) return sh.fork(item, input).pid;
    const pipe = sh.c.table.addPipe();
    const { pid } = sh.fork(item, { ...input, 1: { kind: 'writer', pipe } });
    input = { 0: { kind: 'reader', pipe } };
    return pid;
  });
  sh.push({ kind: 'children', pids });
}

function startJob(sh: Shell, { body, source }: CommandOf<'background'>): void {
  const { state } = sh;
  const child = sh.fork(body.kind === 'subshell' ? body.body : body, { 0: { kind: 'null' } });
  const { pid } = child;
  child.job = pid;
  const number = (state.jobs.at(-1)?.number ?? 0) + 1;
  state.jobs = [...state.jobs.slice(-PROCESSES_MAX), { number, pid, source }];
  state.lastJob = pid;
  state.status = 0;
  if (sh.isInteractive && sh.isBash) sh.c.err(`[${number}] ${pid}\n`);
}

function startCase(sh: Shell, { word, items }: CommandOf<'case'>, x: Expander): void {
  const value = x.text(word);
  const at = items.findIndex((item) =>
    item.patterns.some((p) => matchesPattern(x.pattern(p), value, sh.has('nocasematch'))),
  );
  if (sh.isBash) trace(sh, `case ${shellWord(value)} in`);
  if (at < 0) return sh.finish(0);
  if (items[at]!.terminator !== ';;') sh.push({ kind: 'case', value, items: items.slice(at) });
  return sh.start(items[at]!.body);
}

function startFor(sh: Shell, command: CommandOf<'for'>, x: Expander): void {
  const values = command.words.flatMap((word) => x.fields(word));
  checkCount(values.length);
  if (values.length === 0) sh.finish(0);
  else sh.push({ kind: 'for', command, values, next: 0 });
}

function start(sh: Shell, command: Command, x: Expander): void {
  switch (command.kind) {
    case 'simple':
      return startSimple(sh, command, x);
    case 'list':
      if (command.items.length === 0) return sh.finish(0);
      return sh.push({ ...command, next: 0 });
    case 'pipeline':
      return startPipeline(sh, command.items);
    case 'logical':
      sh.push({ kind: 'logical', command, next: 1 });
      return sh.start(command.items[0]!);
    case 'not':
    case 'time':
      sh.push(command.kind === 'not' ? { kind: 'not' } : { kind: 'time', since: sh.c.now });
      return sh.start(command.body);
    case 'subshell':
      return startPipeline(sh, [command.body]);
    case 'background':
      return startJob(sh, command);
    case 'redirected':
      return redirect(sh, x.redirects(command.redirects)) ? sh.start(command.body) : undefined;
    case 'if':
      sh.push({ kind: 'if', command });
      return sh.start(command.test);
    case 'while':
      sh.lastIteration = [];
      sh.push({ kind: 'while', command, testing: true, status: 0, count: 0, since: sh.c.now });
      return sh.start(command.test);
    case 'for':
      return startFor(sh, command, x);
    case 'case':
      return startCase(sh, command, x);
    case 'function':
      sh.effects++;
      sh.state.functions = {
        ...sh.state.functions,
        [command.name]: { ...command, file: sourcesOf(sh.state)[0] },
      };
      return sh.finish(0);
    case 'condition':
    case 'arithmetic':
      return startTest(sh, command, x);
    case 'syntaxError':
      sh.state.line = command.line;
      throw new ToolError(command.message, 2);
    default:
      throw new NotModelled(command.feature);
  }
}

/** Returns `cat <file` for the command of `$(<file)`. */
function withImpliedCat(body: Command): Command {
  const isBare = body.kind === 'simple' && body.words.length + body.assignments.length === 0;
  if (!isBare || body.redirects[0]?.operator !== '<') return body;
  return { ...body, words: [[textPart('cat', true)]] };
}

function startSubstitution(
  sh: Shell,
  frame: FrameOf<'start'>,
  { part }: PendingSubstitution,
): void {
  const { c } = sh;
  const pipe = c.table.addPipe();
  const reader: Descriptor = { kind: 'reader', pipe };
  const writer: Descriptor = { kind: 'writer', pipe };
  if (part.kind === 'process') {
    sh.fork(part.body, part.writes ? { 0: reader } : { 1: writer });
    const fd = c.keep(part.writes ? writer : reader, SUBSTITUTION_FD);
    sh.push({ kind: 'descriptor', fd });
    sh.push({ ...frame, done: [...(frame.done ?? []), { text: `/dev/fd/${fd}`, status: 0 }] });
    return;
  }
  const inherits = sh.state.dialect === 'dash' || sh.has('inherit_errexit');
  const options = sh.state.options.filter((o) => inherits || o !== 'errexit');
  const depth = sh.state.depth + 1;
  const { pid } = sh.fork(withImpliedCat(part.body), { 1: writer }, { options, depth });
  sh.push(frame);
  sh.push({ kind: 'substitution', pid, fd: c.keep(reader) });
}

/**
 * Starts a command. When its expansion reaches a substitution, that runs first, and the expansion
 * is then repeated from the variables that it began with.
 */
export function startCommand(sh: Shell, frame: FrameOf<'start'>): void {
  const { command, done = [] } = frame;
  const isChecked = command.kind === 'list' || command.kind === 'syntaxError';
  if (sh.has('noexec') && !sh.state.interactive && !isChecked) return;
  const { variables, status } = sh.state;
  try {
    start(sh, command, new Expander(sh, done));
  } catch (error) {
    if (!(error instanceof PendingSubstitution)) throw error;
    sh.c.spend(done.length);
    startSubstitution(sh, frame, error);
    Object.assign(sh.state, { variables, status });
  }
}
