import { ACCESS } from '../Files.ts';
import { isDevice } from '../system/KernelFiles.ts';
import type { ToolContext } from '../Tool.ts';
import { ToolError } from '../ToolError.ts';

const UNARY = /^-[abcdefghknprstuwxzGLOS]$/;
const BINARY = /^(==?|!=|[<>]|-(eq|ne|[lg][te]|[no]t|ef))$/;
const MODE_BITS: Readonly<Record<string, number>> = { '-u': 0o4000, '-g': 0o2000, '-k': 0o1000 };

/** Evaluates `-f path`, `-z text` and their like. */
export function unaryTest(c: ToolContext, operator: string, operand: string): boolean {
  if (operator === '-n' || operator === '-z') return (operand === '') === (operator === '-z');
  if (operator === '-t') return c.isTerminal(Number(operand));
  const { files } = c;
  if (operator === '-L' || operator === '-h') return files.find(operand, false)?.kind === 'link';
  const node = files.find(operand);
  if (!node) return false;
  switch (operator) {
    case '-e':
    case '-a':
      return true;
    case '-f':
    case '-c':
      return node.kind === 'file' && isDevice(operand) === (operator === '-c');
    case '-d':
      return node.kind === 'directory';
    case '-s':
      return node.kind === 'directory' || node.text !== '' || Boolean(node.zeros);
    case '-r':
      return files.allows(node, ACCESS.read);
    case '-w':
      return files.allows(node, ACCESS.write) && !files.mountOf(files.realPath(operand))?.readOnly;
    case '-x':
      return files.allows(node, ACCESS.execute);
    case '-O':
      return node.uid === c.user.uid;
    case '-G':
      return node.gid === c.user.gid;
    default:
      return (node.mode & (MODE_BITS[operator] ?? 0)) !== 0;
  }
}

function integer(c: ToolContext, word: string): bigint {
  if (/^[-+]?\d{1,19}$/.test(word.trim())) return BigInt(word);
  if (c.busybox) throw new ToolError(`${word && `${word}: `}bad number`, 2);
  throw new ToolError(`${word}: integer expression expected`, 2);
}

/** Evaluates `a = b`, `1 -lt 2` and their like. */
export function binaryTest(c: ToolContext, left: string, operator: string, right: string): boolean {
  if (operator.endsWith('=')) return (left === right) === (operator !== '!=');
  if (operator === '<' || operator === '>') return operator === '<' ? left < right : left > right;
  const age = (name: string): number => c.files.find(name)?.modifiedAt ?? -1;
  if (operator === '-nt') return age(left) > age(right);
  if (operator === '-ot') return age(left) < age(right);
  if (operator === '-ef') {
    return (
      Math.min(age(left), age(right)) >= 0 && c.files.realPath(left) === c.files.realPath(right)
    );
  }
  const [a, b] = [integer(c, left), integer(c, right)];
  return (a < b ? '-lt -le -ne' : a > b ? '-gt -ge -ne' : '-eq -le -ge').includes(operator);
}

function evaluate(c: ToolContext, words: readonly string[]): boolean {
  let at = 0;
  const take = (word: string): boolean => words[at] === word && ++at > 0;
  const primary = (): boolean => {
    const word = words[at++];
    if (word === undefined) throw new ToolError('argument expected', 2);
    if (at + 1 < words.length && BINARY.test(words[at]!)) {
      return binaryTest(c, word, words[at++]!, words[at++]!);
    }
    if (at === words.length) return word !== '';
    if (word === '!') return !primary();
    if (word !== '(') return UNARY.test(word) ? unaryTest(c, word, words[at++]!) : word !== '';
    const value = either();
    if (!take(')')) throw new ToolError("`)' expected", 2);
    return value;
  };
  const both = (): boolean => [primary(), !take('-a') || both()].every(Boolean);
  const either = (): boolean => [both(), take('-o') && either()].some(Boolean);
  const value = either();
  if (at === words.length) return value;
  if (c.busybox) throw new ToolError(`${words[at]}: unknown operand`, 2);
  if (words.length === 2) throw new ToolError(`${words[0]}: unary operator expected`, 2);
  if (words.length === 3) throw new ToolError(`${words[1]}: binary operator expected`, 2);
  throw new ToolError('too many arguments', 2);
}

/** Runs `test` or `[` and returns its exit code. */
export function runTest(c: ToolContext, name: string, args: readonly string[]): number {
  if (name === '[' && args.at(-1) !== ']') throw new ToolError("missing `]'", 2);
  if (args.length > 500) throw new ToolError('too many arguments', 2);
  const words = name === '[' ? args.slice(0, -1) : args;
  return words.length > 0 && evaluate(c, words) ? 0 : 1;
}
