import { absolutePath } from '../paths.ts';
import { NO_SUCH_FILE } from '../Files.ts';
import { checkCount } from '../limits.ts';
import { shellWord } from '../text/quoting.ts';
import { NotModelled } from '../ToolError.ts';
import { builtinOf } from './builtins/builtins.ts';
import type { Expander } from './Expander.ts';
import { parseScript } from './parseScript.ts';
import { redirect } from './redirect.ts';
import type { Shell } from './Shell.ts';
import type { Argument, FrameOf, Variable } from './ShellState.ts';
import { lookUp } from './ShellState.ts';
import type { Command, CommandOf } from './syntax.ts';
import { plainText } from './syntax.ts';
import { searchFailure } from '../system/findProgram.ts';

type Simple = CommandOf<'simple'>;

/** Builtins whose result depends only on variables and files, and that change neither. */
const PURE = new Set([':', 'true', 'false', 'test', '[', 'continue']);

function argumentText(a: Argument, quote = (text: string): string => text): string {
  if (typeof a === 'string') return quote(a);
  const elements = a.elements?.map((e) => quote(e.value)).join(' ');
  const value = elements === undefined ? a.value && quote(a.value) : `(${elements})`;
  return `${a.name}${a.append ? '+' : ''}=${value}`;
}

/** Returns an alias's command with the rest of the command line added to its end. */
function withRest(alias: Command, rest: Simple): Command {
  if (alias.kind === 'simple') {
    return {
      ...rest,
      assignments: [...rest.assignments, ...alias.assignments],
      words: [...alias.words, ...rest.words],
      redirects: [...alias.redirects, ...rest.redirects],
    };
  }
  if (alias.kind === 'list' || alias.kind === 'pipeline' || alias.kind === 'logical') {
    const last = alias.items.at(-1);
    return last ? { ...alias, items: [...alias.items.slice(0, -1), withRest(last, rest)] } : rest;
  }
  if (alias.kind === 'time') return { ...alias, body: withRest(alias.body, rest) };
  if (rest.words.length > 0)
    throw new NotModelled('arguments after an alias of a compound command');
  return { kind: 'redirected', body: alias, redirects: rest.redirects };
}

function expandAlias(sh: Shell, command: Simple, depth = 0): Command | undefined {
  const { aliases, frames, interactive } = sh.state;
  const name = plainText(command.words[0]) ?? '';
  const value = lookUp(aliases, name);
  if (value === undefined || (sh.isBash && !interactive && !sh.has('expand_aliases'))) return;
  if (frames.some((f) => f.kind === 'alias' && f.name === name)) return;
  if (depth === 0) sh.push({ kind: 'alias', name });
  const rest = { ...command, words: command.words.slice(1) };
  const next = value.endsWith(' ') && depth < 8 ? expandAlias(sh, rest, depth + 1) : undefined;
  return withRest(parseScript(value).body, next?.kind === 'simple' ? next : rest);
}

/** Returns whether nothing is left to do after the command, so that it can replace the shell. */
function isLastCommand(sh: Shell): boolean {
  const { frames, traps, source, dialect } = sh.state;
  if (!sh.isSubshell && (source !== 'argument' || dialect === 'dash')) return false;
  const onlyCleanUp = frames.every((f) => ['descriptor', 'variables', 'alias'].includes(f.kind));
  return onlyCleanUp && Object.values(traps).every((action) => action === '');
}

function startProgram(sh: Shell, argv: readonly string[], replaces: boolean): void {
  const { c } = sh;
  const word = argv[0]!;
  const found = c.find(word, sh.variables.get('PATH'));
  sh.effects++;
  if (sh.state.hasUnknownLibrary && !replaces && !word.includes('/')) {
    const isFile = typeof found !== 'string' && found.program !== word;
    if (!isFile && c.table.host.assumesFunction?.(word, c.process.session)) return sh.finish(0);
  }
  if (typeof found === 'string') {
    const path = absolutePath(word.includes('/') ? c.cwd : '/usr/bin', word);
    if (found === 'not found' && !c.files.find(path) && c.table.host.assumesProgram?.(path, c.pid))
      return replaces ? sh.abort(0) : sh.finish(0);
    const bashText = word.includes('/') ? NO_SUCH_FILE : 'command not found';
    const missing = sh.isBash && !replaces ? bashText : 'not found';
    const denied = sh.isBash && c.files.find(`${word}/`) ? 'Is a directory' : 'Permission denied';
    const shown = sh.isBash && word.includes('\r') ? `$'${word.replaceAll('\r', '\\r')}'` : word;
    sh.warn(`${replaces ? 'exec: ' : ''}${shown}: ${found === 'denied' ? denied : missing}`);
    if (found === 'not found' && word.includes('/'))
      c.files.printScriptHint(word, c.files.find(word)?.text ?? '');
    c.noteFailure(searchFailure(word, found, c.files));
    const status = found === 'denied' ? 126 : 127;
    return replaces ? sh.abort(status) : sh.finish(status);
  }
  const env = sh.variables.exported();
  const isOwn = found.bare && sh.isBash;
  const program = isOwn ? 'bash' : found.program;
  const whole = [...(isOwn ? [program, found.path] : found.argv), ...argv.slice(1)];
  if (replaces || isLastCommand(sh)) {
    sh.wait = c.exec(whole, env);
    c.process.program = program;
  } else sh.push({ kind: 'children', pids: [c.fork({ argv: whole, env, program }).pid] });
}

/** Runs a builtin, or runs it again after a wait. */
export function runBuiltin(sh: Shell, frame: FrameOf<'builtin'>, repeated = false): void {
  const [name = '', ...args] = frame.argv.map((a) => argumentText(a));
  if (!PURE.has(name)) sh.effects++;
  let result;
  try {
    const call = { name, args, parsed: frame.argv.slice(1), since: frame.since, repeated };
    result = builtinOf(sh, name)!(sh, call);
  } catch (error) {
    const isBare = sh.state.dialect === 'ash' && ['[', 'test', 'kill'].includes(name);
    result = sh.report(error, isBare ? '' : `${name}: `);
  }
  if (typeof result === 'number') sh.finish(result);
  else if (result) {
    sh.push(frame);
    sh.wait = result;
  }
}

function dispatch(sh: Shell, all: readonly Argument[]): void {
  const texts = all.map((a) => argumentText(a));
  let skip = 0;
  while (/^(command|builtin)$/.test(texts[skip]!) && /^[^-]/.test(texts[skip + 1] ?? '')) skip++;
  const [name = '', ...args] = texts.slice(skip);
  sh.state.lastArgument = texts.at(-1)!.slice(0, 1024);
  const defined = skip === 0 ? lookUp(sh.state.functions, name) : undefined;
  if (defined) {
    sh.push({ kind: 'call', name, file: defined.file, args: sh.state.args, saved: {} });
    sh.state.args = args;
    sh.start(defined.body);
  } else if (name === 'exec' && /^[^-]/.test(args[args[0] === '--' ? 1 : 0] ?? '')) {
    startProgram(sh, args[0] === '--' ? args.slice(1) : args, true);
  } else if (builtinOf(sh, name)) {
    runBuiltin(sh, { kind: 'builtin', argv: all.slice(skip), since: sh.c.now });
  } else startProgram(sh, [name, ...args], false);
}

/** Writes a line of `set -x`. */
export function trace(sh: Shell, line: string): void {
  if (!sh.has('xtrace')) return;
  sh.effects++;
  const prefix = sh.variables.get('PS4') ?? '+ ';
  const depth = sh.isBash ? sh.state.depth : 0;
  sh.c.err(`${prefix.slice(0, 1).repeat(depth)}${prefix}${line}\n`);
}

/** Returns whether a command leaves the last failure as the cause of the shell's exit code. */
function passesFailureOn({ state }: Shell, [name, code]: readonly Argument[]): boolean {
  if (name === undefined || state.frames.some((f) => f.kind === 'trap')) return true;
  return name === 'exit' && Number(code ?? state.status) === state.status;
}

/** Expands and starts a simple command. */
export function startSimple(sh: Shell, command: Simple, x: Expander): void {
  if (!sh.state.frames.some((f) => f.kind === 'trap')) {
    sh.state.line = command.line;
    if (command.source) sh.state.command = command.source;
  }
  const aliased = expandAlias(sh, command);
  if (aliased) return sh.start(aliased);
  const argv: Argument[] = [];
  for (const word of command.words) {
    for (const a of 'name' in word ? [x.assignment(word)] : x.fields(word))
      checkCount(argv.push(a));
  }
  if (sh.c.process.failure && !passesFailureOn(sh, argv)) sh.c.process.failure = undefined;
  const redirects = x.redirects(command.redirects);
  const { variables } = sh;
  let saved: Record<string, Variable | null> = {};
  const assigned = command.assignments.map((assignment) => {
    const a = x.assignment(assignment);
    if (argv.length > 0) saved = { [a.name]: variables.own(a.name) ?? null, ...saved };
    variables.assign(a);
    if (argv.length > 0) variables.define(a.name, { value: variables.get(a.name), flags: 'x' });
    return a;
  });
  if (sh.has('xtrace')) {
    const quote = sh.state.dialect === 'dash' ? undefined : shellWord;
    const lines = sh.isBash ? [...assigned.map((a) => [a]), argv] : [[...assigned, ...argv]];
    for (const line of lines) {
      if (line.length > 0) trace(sh, line.map((a) => argumentText(a, quote)).join(' '));
    }
  }
  if (argv.length > 0 && assigned.length > 0) sh.push({ kind: 'variables', saved });
  if (!redirect(sh, redirects, argv.length === 1 && argv[0] === 'exec')) return;
  return argv.length === 0 ? sh.finish(x.status) : dispatch(sh, argv);
}
