import { absolutePath } from '../../paths.ts';
import { Blocked } from '../../system/Streams.ts';
import { singleQuoted } from '../../text/quoting.ts';
import { FileError, NotModelled, ToolError } from '../../ToolError.ts';
import { printDirectory } from '../../tools/files/names.ts';
import { parseOptions } from '../../tools/options.ts';
import { echoText, printfText } from '../../tools/printing.ts';
import { runTest } from '../../tools/testTool.ts';
import type { Builtin, Shell } from '../Shell.ts';
import { lookUp } from '../ShellState.ts';
import { DECLARE_BUILTINS } from './declare.ts';
import { DIRECTORY_BUILTINS } from './directories.ts';
import { JOB_BUILTINS } from './jobs.ts';
import { READ_BUILTINS } from './read.ts';
import { trap } from './traps.ts';

const ONLY_BASH = /^(declare|typeset|shopt|mapfile|readarray|pushd|popd|disown|builtin)$/;
const KEYWORD = /^(if|then|elif|else|fi|for|while|until|do|done|case|esac|in|function|time|\[\[)$/;

function count(word: string | undefined, fallback: number): number {
  if (word === undefined) return fallback;
  if (!/^-?\d{1,15}$/.test(word)) throw new ToolError(`${word}: numeric argument required`, 2);
  return Number(word);
}

/** `exit` and `return`. */
const leave: Builtin = (sh, { name, args }) => {
  const { state } = sh;
  const call = name === 'return' ? state.frames.findLastIndex((f) => f.kind === 'call') : -1;
  if (name === 'return' && call < 0 && sh.isBash && !sh.isSubshell) {
    throw new ToolError("can only `return' from a function or sourced script", 2);
  }
  const inTrap = name === 'exit' ? state.frames.find((f) => f.kind === 'trap') : undefined;
  try {
    state.status = count(args[0], inTrap?.status ?? state.status) & 255;
  } catch (error) {
    state.status = sh.report(error, `${name}: `);
  }
  // bash's EXIT trap still sees the local variables.
  if (call < 0 && sh.isBash) state.frames = state.frames.filter((f) => f.kind !== 'call');
  sh.unwind(call + 1);
  return undefined;
};

/** `break` and `continue`. */
const leaveLoop: Builtin = (sh, { name, args }) => {
  const { frames } = sh.state;
  const levels = count(args[0], 1);
  if (levels < 1) throw new ToolError(`${levels}: loop count out of range`);
  const loops = frames.flatMap((f, i) => (f.kind === 'while' || f.kind === 'for' ? i : []));
  const at = loops.at(-levels) ?? loops[0];
  if (at === undefined) return 0;
  const loop = frames[at]!;
  sh.unwind(at);
  if (name === 'continue') sh.push(loop.kind === 'while' ? { ...loop, testing: false } : loop);
  return 0;
};

const source: Builtin = (sh, { name, args: [path, ...args] }) => {
  if (path === undefined) throw new ToolError('filename argument required', 2);
  const { files, table, cwd, pid } = sh.c;
  if (!files.find(path) && table.host.assumesFile?.(absolutePath(cwd, path), pid, true)) {
    sh.state.hasUnknownLibrary = true;
    return 0;
  }
  let text;
  try {
    text = sh.c.files.readScript(path);
  } catch (error) {
    if (error instanceof Blocked) return { input: 'all', fd: error.fd };
    if (!(error instanceof FileError) || sh.isBash) return sh.report(error);
    sh.c.noteFailure(error.failure);
    sh.warn(`${name}: can't open '${path}': ${error.reason}`);
    sh.abort(2);
    return undefined;
  }
  const saved = args.length > 0 ? sh.state.args : undefined;
  sh.push({ kind: 'call', name: 'source', file: path, args: saved, saved: {} });
  if (saved) sh.state.args = args;
  sh.startScript(text);
  return undefined;
};

/** Returns what `type -t`, `command -v` and `type` print for a name. */
function describe(sh: Shell, name: string): readonly [string, string, string] | undefined {
  const alias = lookUp(sh.state.aliases, name);
  if (alias !== undefined) {
    return ['alias', `alias ${name}=${singleQuoted(alias)}`, `aliased to \`${alias}'`];
  }
  if (KEYWORD.test(name)) return ['keyword', name, 'a shell keyword'];
  const defined = lookUp(sh.state.functions, name);
  if (defined) return ['function', name, `a function${sh.isBash ? `\n${defined.source}` : ''}`];
  if (builtinOf(sh, name)) return ['builtin', name, 'a shell builtin'];
  const found = sh.c.find(name, sh.variables.get('PATH'));
  return typeof found === 'string' ? undefined : ['file', found.path, found.path];
}

/** `type`, `hash`, and `command` with options. */
const type: Builtin = (sh, { name: own, args }) => {
  const o = parseOptions(args, own === 'type' ? 't v|p|P' : own === 'hash' ? 'r' : 'v V');
  let status = 0;
  for (const name of o.operands) {
    const [kind, short, long] = describe(sh, name) ?? [];
    if (kind === undefined) {
      status = sh.isBash ? 1 : 127;
      if (!o.has('t') && !o.has('v')) sh.warn(`${own}: ${name}: not found`);
    } else if (own !== 'hash') {
      sh.c.out(`${o.has('t') ? kind : o.has('v') ? short : `${name} is ${long}`}\n`);
    }
  }
  return status;
};

const printf: Builtin = (sh, { args }) => {
  const name = sh.isBash && args[0] === '-v' ? args[1] : undefined;
  const { text, error } = printfText(name === undefined ? args : args.slice(2), sh.c.now);
  if (name === undefined) sh.c.out(text);
  else sh.variables.assign({ name, value: text });
  if (error) throw error;
  return 0;
};

const test: Builtin = (sh, { name, args }) => {
  if (sh.state.dialect === 'dash' && args[1] === '==') {
    throw new ToolError(`${args[0]}: unexpected operator`, 2);
  }
  if (sh.isBash && args[0] === '-v' && args.length === (name === '[' ? 3 : 2)) {
    return sh.variables.get(args[1]!) === undefined ? 1 : 0;
  }
  return runTest(sh.c, name, args);
};

/** `exec` and `builtin` without a command. */
const withoutCommand: Builtin = (_, { args }) => parseOptions(args, '+').operands.length;

const BUILTINS: Readonly<Record<string, Builtin>> = {
  ...DECLARE_BUILTINS,
  ...DIRECTORY_BUILTINS,
  ...JOB_BUILTINS,
  ...READ_BUILTINS,
  ':': () => 0,
  true: () => 0,
  false: () => 1,
  exit: leave,
  return: leave,
  break: leaveLoop,
  continue: leaveLoop,
  '.': source,
  source,
  eval: (sh, { args }) => {
    sh.startScript(args.join(' '));
    return undefined;
  },
  exec: withoutCommand,
  builtin: withoutCommand,
  type,
  hash: type,
  command: type,
  trap,
  printf,
  test,
  '[': test,
  pwd: (sh, { args }) => printDirectory(sh.c, args),
  echo: (sh, { args }) => {
    sh.c.out(echoText(args, sh.state.dialect === 'dash'));
    return 0;
  },
  shift: ({ state }, { args }) => {
    const n = count(args[0], 1);
    if (n < 0 || n > state.args.length) return 1;
    state.args = state.args.slice(n);
    return 0;
  },
  compgen: () => {
    throw new NotModelled('programmable completion');
  },
  ulimit: () => {
    throw new NotModelled('resource limits of processes');
  },
};

/** Returns the builtin of a name, if the shell's dialect has one. */
export function builtinOf(sh: Shell, name: string): Builtin | undefined {
  if (!sh.isBash && ONLY_BASH.test(name)) return undefined;
  if (sh.state.dialect === 'dash' && (name === 'source' || name === 'let')) return undefined;
  return lookUp(BUILTINS, name);
}
