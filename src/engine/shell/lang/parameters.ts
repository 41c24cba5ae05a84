import { checkLength } from '../limits.ts';
import { expandEscapes } from '../text/escapes.ts';
import { singleQuoted } from '../text/quoting.ts';
import { matchesPattern, patternItems } from '../text/patterns.ts';
import { compileRegex } from '../text/Regex.ts';
import { NotModelled, ToolError } from '../ToolError.ts';
import type { Shell } from './Shell.ts';
import { OPTION_LETTERS } from './shellOptions.ts';
import type { Parameter, Word } from './syntax.ts';

/** Expands the operands of a parameter. */
export interface OperandExpander {
  text(word: Word): string;
  pattern(word: Word): string;
}

/** The value of a parameter. `list` marks `$@`, `$*` and whole arrays; others have at most one. */
export interface ParameterValue {
  readonly values: readonly string[];
  readonly list?: '@' | '*' | undefined;
}

function scalar(sh: Shell, name: string, index: string | undefined): string | undefined {
  const { state } = sh;
  if (name === '?') return String(state.status);
  if (name === '#') return String(state.args.length);
  if (name === '$') return String(sh.c.table.visiblePid(state.pid));
  if (name === '!') return state.lastJob === 0 ? undefined : String(state.lastJob);
  if (name === '-') {
    const letters = Object.keys(OPTION_LETTERS).filter((l) => sh.has(OPTION_LETTERS[l]!));
    return letters.join('') + (state.interactive ? 'i' : '');
  }
  if (name === '0') return state.name;
  return /^\d/.test(name) ? state.args[Number(name) - 1] : sh.variables.get(name, index);
}

function valueOf(sh: Shell, name: string, index: string | undefined): ParameterValue {
  if (name === '@' || name === '*') return { values: sh.state.args, list: name };
  if (index === '@' || index === '*') {
    return { values: Object.values(sh.variables.elements(name)), list: index };
  }
  const value = scalar(sh, name, index);
  return { values: value === undefined ? [] : [value] };
}

function indirect(sh: Shell, p: Parameter, index: string | undefined): ParameterValue {
  if (p.operator === 'names') {
    return { values: sh.variables.names().filter((n) => n.startsWith(p.name)), list: '@' };
  }
  if (index === '@' || index === '*') {
    return { values: Object.keys(sh.variables.elements(p.name)), list: index };
  }
  const [, name, inner] = /^([^[]+)(?:\[(.*)\])?$/.exec(scalar(sh, p.name, index) ?? '') ?? [];
  if (name === undefined) throw new ToolError(`${p.name}: invalid indirect expansion`);
  return valueOf(sh, name, inner);
}

const reversed = (text: string): string => text.split('').reverse().join('');

/** Implements `#`, `##`, `%` and `%%`. A suffix is matched as the prefix of the reversed text. */
function removeEnd(text: string, operator: string, pattern: string): string {
  const items = patternItems(pattern);
  if (operator === '%%' || operator === '##') {
    const source = operator === '##' ? `^${items.join('')}` : `${items.join('')}$`;
    const m = compileRegex(source, 'extended').exec(text);
    return m ? text.slice(0, m.start) + text.slice(m.end) : text;
  }
  if (items.some((item) => item.startsWith('('))) {
    throw new NotModelled(`extended patterns with ${operator}`);
  }
  const lazy = items.map((item) =>
    item === '.*' ? '[\\s\\S]*?' : item === '.' ? '[\\s\\S]' : item,
  );
  const isPrefix = operator === '#';
  const regex = compileRegex(`^${(isPrefix ? lazy : lazy.reverse()).join('')}`, 'perl');
  const length = regex.exec(isPrefix ? text : reversed(text))?.end ?? 0;
  return isPrefix ? text.slice(length) : text.slice(0, text.length - length);
}

function replace(text: string, operator: string, pattern: string, by: string): string {
  const inner = patternItems(pattern).join('');
  const source = `${operator === '/#' ? '^' : ''}${inner}${operator === '/%' ? '$' : ''}`;
  if (source === '') return text;
  const matches = compileRegex(source, 'extended').all(text);
  let result = '';
  let at = 0;
  for (const m of operator === '//' ? matches : matches.slice(0, 1)) {
    result += text.slice(at, m.start) + by;
    checkLength(result.length);
    at = m.end;
  }
  return result + text.slice(at);
}

function changeCase(text: string, operator: string, pattern = ''): string {
  return text.replace(operator.length === 1 ? /^./ : /./g, (char) => {
    if (!matchesPattern(pattern || '*', char)) return char;
    return operator.startsWith('^') ? char.toUpperCase() : char.toLowerCase();
  });
}

function transform(text: string, letter: string): string {
  if (letter === 'Q') return singleQuoted(text);
  if (letter === 'E') return expandEscapes(text);
  const operator = ['^^', '^', ',,'][['U', 'u', 'L'].indexOf(letter)];
  if (!operator) throw new NotModelled(`the expansion @${letter}`);
  return changeCase(text, operator);
}

function slice<T>(items: readonly T[], [offset = 0, length]: readonly number[]): readonly T[] {
  const start = offset < 0 ? items.length + offset : offset;
  if (start < 0) return [];
  return items.slice(start, length === undefined || length < 0 ? length : start + length);
}

function operate(
  sh: Shell,
  p: Parameter,
  v: ParameterValue,
  x: OperandExpander,
): readonly string[] {
  const { operator = '', operands = [] } = p;
  const [first = [], second = []] = operands;
  for (const text of v.values) sh.c.spend(1 + (text.length >> 4));
  if (operator === ':') {
    const range = operands.map((w) => Number(sh.variables.evaluate(x.text(w))));
    if (v.list) return slice(p.index ? v.values : [sh.state.name, ...v.values], range);
    return v.values.map((text) => slice(Array.from(text), range).join(''));
  }
  const pattern = x.pattern(first);
  if (operator === '@') return v.values.map((text) => transform(text, pattern));
  if (/^[#%]/.test(operator)) return v.values.map((text) => removeEnd(text, operator, pattern));
  if (/^[,^]/.test(operator)) return v.values.map((text) => changeCase(text, operator, pattern));
  const by = x.text(second);
  return v.values.map((text) => replace(text, operator, pattern, by));
}

function checkDialect(sh: Shell, { operator = '', index, prefix, name }: Parameter): void {
  if (sh.isBash) {
    if (operator === 'bad') throw new ToolError(`${name}: bad substitution`);
    return;
  }
  const isDash = sh.state.dialect === 'dash';
  const lacks = isDash ? /^([,^@/]|:$|bad)/ : /^([,^@]|bad)/;
  if (index || prefix === '!' || lacks.test(operator)) {
    throw new ToolError(isDash ? 'Bad substitution' : 'syntax error: bad substitution', 2);
  }
}

/** Returns the value of a parameter expansion, or the operand that takes its place. */
export function expandParameter(
  sh: Shell,
  p: Parameter,
  x: OperandExpander,
): ParameterValue | { readonly word: Word } {
  checkDialect(sh, p);
  const { name, operator = '' } = p;
  const index = p.index && x.text(p.index);
  const v = p.prefix === '!' ? indirect(sh, p, index) : valueOf(sh, name, index);
  const unsetCode = sh.isBash && sh.state.source === 'argument' && !sh.isSubshell ? 127 : 1;
  const code = sh.has('errexit') ? 1 : unsetCode;
  if (/^:?[-=+?]$/.test(operator)) {
    const word = p.operands![0]!;
    const isMissing = operator[0] === ':' ? v.values.join(' ') === '' : v.values.length === 0;
    if (operator.endsWith('+')) return isMissing ? { ...v, values: [] } : { word };
    if (!isMissing) return v;
    if (operator.endsWith('-')) return { word };
    const value = x.text(word);
    if (operator.endsWith('?')) {
      const why = value || `parameter ${operator === '?' ? '' : 'null or '}not set`;
      throw new ToolError(`${name}: ${why}`, code);
    }
    sh.variables.assign({ name, index, value });
    return { values: [value] };
  }
  if (!v.list && v.values.length === 0 && sh.has('nounset')) {
    const unbound = `${name.replace(/^\d/, '$$$&')}: unbound variable`;
    throw new ToolError(sh.isBash ? unbound : `${name}: parameter not set`, code);
  }
  if (p.prefix === '#') {
    const length = v.list ? v.values.length : Array.from(v.values[0] ?? '').length;
    sh.c.spend(length >> 6);
    return { values: [String(length)] };
  }
  return p.operands ? { values: operate(sh, p, v, x), list: v.list } : v;
}
