import { expect, it } from 'vitest';
import type { FlagSet, FlagType } from './flags.ts';
import { parseFlags } from './flags.ts';

const TYPES: Readonly<Record<string, FlagType>> = {
  stdin: 'bool',
  tty: 'bool',
  output: 'string',
  'dry-run': 'string',
};

const SET: FlagSet = {
  typeOf: (name) => TYPES[name],
  shorthands: { i: 'stdin', t: 'tty', o: 'output' },
  bareValue: (name) => (name === 'dry-run' ? 'unchanged' : undefined),
};

function parsed(line: string): string {
  const result = parseFlags(line.split(' '), SET);
  if ('error' in result) return result.error;
  const operands = result.operands.map((word, i) => (i < result.beforeDash ? word : `(${word})`));
  return [...result.flags.map(({ name, value }) => `${name}=${value}`), ...operands].join(' ');
}

it.each([
  ['-it web', 'stdin=true tty=true web'],
  ['-itojson', 'stdin=true tty=true output=json'],
  ['-io json', 'stdin=true output=json'],
  ['-it=false', 'stdin=true tty=false'],
  ['--dry-run web', 'dry-run=unchanged web'],
  ['web -i -- ls -t', 'stdin=true web (ls) (-t)'],
  ['-ixt', "unknown shorthand flag: 'x' in -xt"],
  ['-io', "flag needs an argument: 'o' in -o"],
  ['---tty', 'bad flag syntax: ---tty'],
])('parses %s as pflag does', (line, expected) => {
  expect(parsed(line)).toBe(expected);
});
