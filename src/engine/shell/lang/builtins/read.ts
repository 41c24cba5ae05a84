import { SECOND } from '../../../sim/time.ts';
import { checkLength } from '../../limits.ts';
import { hasInput } from '../../system/ProcessTable.ts';
import { NotModelled, ToolError } from '../../ToolError.ts';
import type { Options } from '../../tools/options.ts';
import { parseOptions } from '../../tools/options.ts';
import type { Builtin, Shell } from '../Shell.ts';
import { indexed, isName } from '../Variables.ts';

const TIMED_OUT = 142;

const delimiterOf = (o: Options): string => (o.value('d') ?? '\n')[0] ?? '\0';

/** Returns the characters of the first record (`\x` is one), and its length if it is complete. */
function firstRecord(text: string, o: Options): { chars: string[]; length?: number } {
  const limit = o.number('n', o.number('N', Infinity));
  const delimiter = o.has('N') ? undefined : delimiterOf(o);
  const isRaw = o.has('r');
  const chars: string[] = [];
  for (let i = 0; i < text.length; i++) {
    if (text[i] === delimiter) return { chars, length: i + 1 };
    const char = text[i] === '\\' && !isRaw ? text.slice(i, ++i + 1) : text[i]!;
    if (char !== '\\\n' && chars.push(char) >= limit) return { chars, length: i + 1 };
  }
  return { chars };
}

/** Splits at the characters of IFS. The last of `count` fields gets the rest. */
function splitRecord(chars: readonly string[], separators: string, count: number): string[] {
  const separates = (i: number): boolean => chars[i]?.length === 1 && separators.includes(chars[i]);
  const isSpace = (i: number): boolean => separates(i) && ' \t\n'.includes(chars[i]!);
  const fields: string[] = [];
  let [at, end] = [0, chars.length];
  while (isSpace(at)) at++;
  while (isSpace(end - 1)) end--;
  while (at < end && fields.length < count) {
    const from = at;
    while (at < end && !separates(at)) at++;
    const to = at;
    while (isSpace(at)) at++;
    if (separates(at)) at++;
    while (isSpace(at)) at++;
    const field = chars.slice(from, fields.length === count - 1 && at < end ? end : to);
    fields.push(field.map((char) => char.at(-1)).join(''));
  }
  return fields;
}

function assignRecord({ variables }: Shell, chars: readonly string[], o: Options): void {
  const separators = variables.get('IFS') ?? ' \t\n';
  const array = o.value('a');
  if (array !== undefined) {
    variables.set(array, indexed(splitRecord(chars, separators, Infinity)));
    return;
  }
  const names = o.operands.length > 0 ? o.operands : ['REPLY'];
  const fields = splitRecord(chars, o.operands.length > 0 ? separators : '', names.length);
  for (const [i, name] of names.entries()) {
    if (!isName(name)) throw new ToolError(`\`${name}': not a valid identifier`);
    variables.assign({ name, value: fields[i] ?? '' });
  }
}

const read: Builtin = (sh, { args, since, repeated }) => {
  const { c } = sh;
  const o = parseOptions(args, '+r s e a= d= n= N= p= t= u=');
  const fd = o.number('u', 0);
  if (!repeated && c.isTerminal(fd)) c.err(o.value('p') ?? '');
  const pipe = c.table.pipeAt(c.process, fd);
  if (pipe?.device) throw new NotModelled(`reading /dev/${pipe.device}`);
  const { chars, length } = firstRecord(pipe?.text ?? '', o);
  c.spend(2 + (chars.length >> 4));
  if (pipe && length === undefined && !hasInput(pipe, 'all')) {
    const until = since + Math.round(o.number('t', Infinity) * SECOND);
    if (until <= c.now) return sh.isBash ? TIMED_OUT : 1;
    return { input: 'some', fd, beyond: pipe.text.length, ...(o.has('t') ? { until } : {}) };
  }
  if (pipe) pipe.text = length === undefined ? '' : pipe.text.slice(length);
  if (pipe && length === undefined) pipe.endsOnce = false;
  assignRecord(sh, chars, o);
  return length === undefined ? 1 : 0;
};

const mapfile: Builtin = ({ c, variables }, { args }) => {
  const o = parseOptions(args, '+t d=');
  const pipe = c.table.pipeAt(c.process, 0);
  if (pipe && !hasInput(pipe, 'all')) return { input: 'all' };
  const delimiter = delimiterOf(o);
  let text = '';
  for (let more = c.read(); more !== undefined; more = c.read()) checkLength((text += more).length);
  const lines = text.split(delimiter);
  const last = lines.pop();
  const values = lines.map((line) => (o.has('t') ? line : line + delimiter));
  variables.set(o.operands[0] ?? 'MAPFILE', indexed(last ? [...values, last] : values));
  return 0;
};

const getopts: Builtin = ({ c, state, variables }, { args: [letters = '', name, ...given] }) => {
  if (name === undefined) throw new ToolError('usage: getopts optstring name [arg ...]', 2);
  const args = given.length > 0 ? given : state.args;
  let index = Number(variables.get('OPTIND')) || 1;
  const arg = args[index - 1] ?? '';
  const finish = (option: string, value?: string): number => {
    variables.set('OPTIND', String(index));
    variables.set(name, option);
    variables.define('OPTARG', { value, flags: '' });
    return 0;
  };
  if (arg === '--') index++;
  if (arg === '--' || !/^-./.test(arg)) return finish('?') + 1;
  const letter = arg[state.optionOffset] ?? '';
  const rest = arg.slice(++state.optionOffset);
  const needsValue = letters.includes(`${letter}:`);
  if (needsValue || rest === '') [index, state.optionOffset] = [index + 1, 1];
  const value = needsValue ? rest || args[index++ - 1] : undefined;
  if (needsValue ? value !== undefined : letters.includes(letter)) return finish(letter, value);
  if (letters.startsWith(':')) return finish(needsValue ? ':' : '?', letter);
  const problem = needsValue ? 'option requires an argument' : 'illegal option';
  c.err(`${state.name}: ${problem} -- ${letter}\n`);
  return finish('?');
};

/** The builtins that read input or arguments into variables. */
export const READ_BUILTINS: Readonly<Record<string, Builtin>> = {
  read,
  mapfile,
  readarray: mapfile,
  getopts,
};
