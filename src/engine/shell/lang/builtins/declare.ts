import { shellWord, singleQuoted } from '../../text/quoting.ts';
import { NotModelled, ToolError } from '../../ToolError.ts';
import { parseOptions } from '../../tools/options.ts';
import type { Builtin, Shell } from '../Shell.ts';
import { applyOptions, OPTION_NAMES, setOption } from '../shellOptions.ts';
import type { Argument } from '../ShellState.ts';
import { lookUp, without } from '../ShellState.ts';
import type { Assignment } from '../syntax.ts';
import { isName } from '../Variables.ts';

const ATTRIBUTES = 'aAilnrux';
const SHOPT_NAMES = 'dotglob expand_aliases extglob inherit_errexit nocasematch nullglob'.split(
  ' ',
);

const doubleQuoted = (text: string): string => `"${text.replace(/["$`\\]/g, '\\$&')}"`;

function declaration(sh: Shell, command: string, name: string): string {
  const variable = sh.variables.own(name);
  if (!variable) throw new ToolError(`${name}: not found`);
  const { value, flags } = variable;
  if (!sh.isBash) return `${command} ${name}=${singleQuoted(sh.variables.get(name) ?? '')}\n`;
  if (typeof value !== 'object') {
    return `declare -${flags || '-'} ${name}${value === undefined ? '' : `=${doubleQuoted(value)}`}\n`;
  }
  const items = Object.entries(value).map(([key, text]) => `[${key}]=${doubleQuoted(text)}`);
  const letters = /a/i.test(flags) ? flags : `a${flags}`;
  return `declare -${letters} ${name}=(${items.join(' ')}${flags.includes('A') ? ' ' : ''})\n`;
}

function assignmentOf(argument: Argument): Assignment<string> {
  if (typeof argument !== 'string') return argument;
  const [, name = '', plus, value] = /^(\w+)(?:(\+?)=([^]*))?$/.exec(argument) ?? [];
  if (!isName(name)) throw new ToolError(`\`${argument}': not a valid identifier`);
  return { name, append: plus === '+', value };
}

/** Makes a variable local to the innermost function. Returns false outside of functions. */
function makeLocal(sh: Shell, name: string): boolean {
  const { frames } = sh.state;
  const at = frames.findLastIndex((f) => f.kind === 'call' && f.name !== 'source');
  const frame = frames[at];
  if (frame?.kind !== 'call') return sh.isSubshell;
  if (Object.hasOwn(frame.saved, name)) return true;
  const old = sh.variables.own(name) ?? null;
  if (old?.flags.includes('r')) throw new ToolError(`${name}: readonly variable`);
  frames[at] = { ...frame, saved: { ...frame.saved, [name]: old } };
  sh.variables.define(name, { flags: old?.flags.includes('x') ? 'x' : '' });
  return true;
}

function declareOne(sh: Shell, a: Assignment<string>, add: string, remove: string): void {
  const { variables } = sh;
  const mark = (letters: string): void => {
    const { value, flags = '' } = variables.own(a.name) ?? {};
    const kept = ATTRIBUTES.split('').filter(
      (l) => (flags + letters).includes(l) && !remove.includes(l),
    );
    const empty = /a/i.test(letters) ? {} : undefined;
    variables.define(a.name, { value: value ?? empty, flags: kept.join('') });
  };
  mark(add.replace(/[rn]/g, ''));
  if (a.value !== undefined || a.elements) variables.assign(a);
  mark(add);
}

function declareFunctions(sh: Shell, names: readonly string[], letters: string): number {
  const { functions } = sh.state;
  for (const name of names.length > 0 ? names : Object.keys(functions).sort()) {
    const source = lookUp(functions, name)?.source;
    if (source === undefined) return 1;
    if (letters.includes('x')) {
      sh.variables.define(`BASH_FUNC_${name}%%`, { value: source, flags: 'x' });
    } else if (letters.includes('f')) sh.c.out(`${source}\n`);
    else sh.c.out(`${names.length > 0 ? '' : 'declare -f '}${name}\n`);
  }
  return 0;
}

const declare: Builtin = (sh, { name, args, parsed }) => {
  const implied = name === 'export' ? 'x' : name === 'readonly' ? 'r' : '';
  let [add, remove, i] = [implied, '', 0];
  for (; /^[-+]./.test(args[i] ?? ''); i++) {
    const arg = args[i]!;
    if (!/^.([aAilnruxfFgp]+|-)$/.test(arg)) throw new NotModelled(`option ${arg}`);
    if (name === 'export' && arg === '-n') remove += 'x';
    else if (arg.startsWith('+')) remove += arg.slice(1);
    else add += arg.slice(1);
  }
  const names = args.slice(i);
  if (/f/i.test(add)) return declareFunctions(sh, names, add);
  if (names.length === 0 || add.includes('p')) {
    const wanted = add.replace('p', '');
    const all = sh.variables.names().filter((n) => sh.variables.own(n)!.flags.includes(wanted));
    for (const n of names.length > 0 ? names : all) sh.c.out(declaration(sh, name, n));
    return 0;
  }
  for (const argument of parsed.slice(i)) {
    const a = assignmentOf(argument);
    const isLocal = implied === '' && !add.includes('g') && makeLocal(sh, a.name);
    if (name === 'local' && !isLocal) throw new ToolError('can only be used in a function');
    declareOne(sh, a, add, remove);
  }
  return 0;
};

const unset: Builtin = (sh, { args }) => {
  const o = parseOptions(args, 'f v n');
  for (const word of o.operands) {
    const [name = '', index] = word.split(/[[\]]/);
    if (!o.has('f') && sh.variables.own(name)) sh.variables.unset(name, index);
    else if (!o.has('v')) sh.state.functions = without(sh.state.functions, name);
  }
  return 0;
};

function printOptions(sh: Shell, names: readonly string[]): void {
  for (const name of names) sh.c.out(`${name.padEnd(15)}\t${sh.has(name) ? 'on' : 'off'}\n`);
}

const set: Builtin = (sh, { args }) => {
  const { variables, state } = sh;
  if (args.length === 0) {
    const quote = sh.isBash ? shellWord : singleQuoted;
    for (const name of variables.names()) sh.c.out(`${name}=${quote(variables.get(name) ?? '')}\n`);
  } else if (args.join(' ') === '-o') printOptions(sh, OPTION_NAMES);
  else {
    const { rest, ended } = applyOptions(state, args);
    if (ended || rest.length > 0) state.args = rest;
  }
  return 0;
};

const shopt: Builtin = (sh, { args }) => {
  const o = parseOptions(args, 's u q');
  const unknown = o.operands.find((name) => !SHOPT_NAMES.includes(name));
  if (unknown !== undefined) throw new NotModelled(`option ${unknown}`);
  if (o.has('s') || o.has('u')) {
    for (const name of o.operands) setOption(sh.state, name, o.has('s'));
    return 0;
  }
  if (!o.has('q')) printOptions(sh, o.operands.length > 0 ? o.operands : SHOPT_NAMES);
  return o.operands.every((name) => sh.has(name)) ? 0 : 1;
};

const alias: Builtin = (sh, { args }) => {
  const { state } = sh;
  const { operands } = parseOptions(args, '+p');
  for (const word of operands.length > 0 ? operands : Object.keys(state.aliases).sort()) {
    const at = word.indexOf('=');
    const value = lookUp(state.aliases, word);
    if (at > 0) state.aliases = { ...state.aliases, [word.slice(0, at)]: word.slice(at + 1) };
    else if (value === undefined) throw new ToolError(`${word}: not found`);
    else sh.c.out(`${sh.isBash ? 'alias ' : ''}${word}=${singleQuoted(value)}\n`);
  }
  return 0;
};

const unalias: Builtin = ({ state }, { args }) => {
  const o = parseOptions(args, 'a');
  if (o.has('a')) state.aliases = {};
  for (const name of o.operands) {
    if (!Object.hasOwn(state.aliases, name)) throw new ToolError(`${name}: not found`);
    state.aliases = without(state.aliases, name);
  }
  return 0;
};

/** The builtins that define variables, options and aliases. */
export const DECLARE_BUILTINS: Readonly<Record<string, Builtin>> = {
  declare,
  typeset: declare,
  export: declare,
  local: declare,
  readonly: declare,
  unset,
  set,
  shopt,
  alias,
  unalias,
  let: (sh, { args }) => (args.map((text) => sh.variables.evaluate(text)).at(-1) ? 0 : 1),
};
