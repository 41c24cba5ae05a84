import { describe, expect, it } from 'vitest';
import { plainText } from '../../../protocol/markup.ts';
import { isCompose } from '../../kubectl/manifest/isCompose.ts';
import { interpolate } from './interpolate.ts';
import { listedFiles } from './listedFiles.ts';
import { pathInside } from './pathInside.ts';
import { quoted } from './quoted.ts';
import { readEnvFile } from './readEnvFile.ts';
import { splitCommand } from './splitCommand.ts';

const SHELL: Record<string, string> = { SET: 'v', EMPTY: '', _a1: 'w' };

function expanded(text: string): readonly string[] {
  const unset: string[] = [];
  const scope = {
    line: 1,
    valueOf: (name: string) => SHELL[name],
    onUnset: (name: string) => unset.push(name),
  };
  return [interpolate(text, scope), ...unset];
}

const nested = (depth: number, sign = 'NONE:-') =>
  `${`\${${sign}`.repeat(depth)}x${'}'.repeat(depth)}`;

describe('interpolation', () => {
  it.each([
    ['a$SET.$_a1 ${SET}b', 'av.w vb'],
    ['$$SET $1 $', '$SET $1 $'],
    ['$NONE${EMPTY}', '', 'NONE', 'EMPTY'],
    ['${SET:-d} ${EMPTY:-d} ${NONE:-d} ${NONE:-}', 'v d d '],
    ['${SET-d} ${EMPTY-d} ${NONE-d}', 'v  d'],
    ['${SET:+d} ${EMPTY:+d} ${NONE:+d}', 'd  '],
    ['${SET+$SET} ${EMPTY+d} ${NONE+d}', 'v d '],
    ['${SET:?m}${EMPTY?m}', 'v'],
    ['${NONE:-{a}\n${SET}}}', '{a}\nv}'],
    [nested(21), 'x'],
  ])('reads %j', (text, ...result) => expect(expanded(text)).toEqual(result));

  it.each([
    ['${EMPTY:?why}', '`EMPTY` needs a value (`why`).'],
    ['${NONE?}', '`NONE` needs a value.'],
    ['a ${1} b', /^`\$\{1\}` is not valid variable syntax/],
    ['a ${SET b', /^`\$\{SET b` is not valid variable syntax/],
    ['${SET:x}', 'is not valid variable syntax'],
    [nested(22), 'is not valid variable syntax'],
    [nested(22, 'SET:+'), 'is not valid variable syntax'],
  ])('refuses %j', (text, message) => expect(() => expanded(text)).toThrow(message));
});

describe('an env file', () => {
  const read = (text: string, isRaw?: boolean) =>
    Object.fromEntries(
      readEnvFile(
        text,
        (line, own) => ({
          line,
          valueOf: (name) => SHELL[name] ?? own.get(name),
          onUnset: () => undefined,
        }),
        isRaw,
      ),
    );

  it.each([
    ['PASS=a#b\nB=a #b\nC= #c\nD=a\t#b', { PASS: 'a#b', B: 'a', C: '#c', D: 'a\t#b' }],
    ['\uFEFF  export  A = 1  \r\n\n # c\rB: 2=3\nC=', { A: '1', B: '2=3', C: '' }],
    ['spring.ds[0].my-url=x\n이름=y', { 'spring.ds[0].my-url': 'x', 이름: 'y' }],
    ['SET\nEMPTY\nNONE', { SET: 'v', EMPTY: '' }],
    ['A=1\nB=$A$SET\nC="$A"\nD=\'$A\'', { A: '1', B: '1v', C: '1', D: '$A' }],
    [String.raw`A="\a\b\f\n\r\t\v\$SET\"\\\0101\q"`, { A: '\x07\b\f\n\r\t\v$SET"\\A\\q' }],
    [String.raw`A='it\'s\n"'`, { A: 'it\'s\\n"' }],
    ['A="x\r\n#y" B=2\nC="" # c\nD=a"b"', { A: 'x\n#y', B: '2', C: '', D: 'a"b"' }],
  ])('reads %j', (text, values) => expect(read(text)).toStrictEqual(values));

  it('keeps quotes, spaces and dollar signs in the raw format', () => {
    expect(read('A= "$x" # c \n#c=1\n SET\nC:D=1', true)).toEqual({
      A: ' "$x" # c ',
      SET: 'v',
      'C:D': '1',
    });
  });

  it.each([
    ['A=1\nno good # c', 2, 'NAME=VALUE'],
    ['A="1\n2\n3"\n=x', 4, 'NAME=VALUE'],
    ['\nA="x\\"', 2, 'missing its closing quote'],
  ])('refuses %j', (text, line, message) => {
    expect(() => read(text)).toThrow(message);
    expect(() => read(text)).toThrow(
      expect.objectContaining({ remark: expect.objectContaining({ line }) }),
    );
  });
});

it.each([
  [' a \t b\r\nc ', ['a', 'b', 'c'], ''],
  [`"a 'b"c '' '\\n;'`, ["a 'bc", '', '\\n;'], ''],
  ['\\x a\\ b\\n "\\t\\""', ['x', 'a b\n', '\t"'], ''],
  ['`a b` x`c` $(a;b) c', ['`a b`', 'x`c`', '$(a;b)', 'c'], ''],
  ['app --x 12>&1', ['app', '--x'], '12>&1'],
  ['app 2 >f', ['app', '2'], '>f'],
  ['a2>f', ['a2'], '>f'],
  ['2a>f', ['2a'], '>f'],
  ['2<f', ['2'], '<f'],
  ['a;b', ['a'], ';b'],
  ['a | b', ['a'], '| b'],
  ['a && b', ['a'], '&& b'],
])('splits the command %j', (text, words, dropped) => {
  expect(splitCommand(text)).toEqual({ words, dropped });
});

it.each(['"a', "'a", '`a', '$(a'])('does not split the open %j', (text) => {
  expect(splitCommand(text)).toBeUndefined();
});

it.each([
  ['./a//b/../c\\d', 'a/c/d', 'a/c/d'],
  ['a/../../b', undefined, undefined],
  ['.', undefined, undefined],
  ['a/~b', 'a/~b', 'a/~b'],
  ['/srv/My.Shop/a/b', 'a/b', 'a/b'],
  ['/srv/My.Shop/../b', undefined, undefined],
  ['/srv/My.Shop2/b', undefined, undefined],
  ['/한글/b', undefined, undefined],
  ['~/myshop/_myshop/myshop', undefined, 'myshop'],
  ['/myshop/a', undefined, 'a'],
  ['C:\\shop\\a', 'a', undefined],
])('finds %j in a folder that is known by its paths, or by its name', (path, byPaths, byName) => {
  expect(pathInside(path, { paths: ['/srv/My.Shop', 'C:\\shop'] })).toBe(byPaths);
  expect(pathInside(path, { names: ['', 'MyShop'] })).toBe(byName);
});

it.each([
  [undefined, undefined, []],
  ['a:b;c::a', '', ['a', 'b', 'c']],
  ['C:\\a;D:\\b', undefined, ['C:\\a', 'D:\\b']],
  ['a:b,c', ',', ['a:b', 'c']],
])('lists the files of %j', (COMPOSE_FILE, COMPOSE_PATH_SEPARATOR, files) => {
  const variables: Record<string, string | undefined> = { COMPOSE_FILE, COMPOSE_PATH_SEPARATOR };
  expect(listedFiles((name) => variables[name])).toEqual(files);
});

it.each([
  [' a \n `**b ', 'a `**b'],
  [' ', '""'],
  ['x'.repeat(80), 'x'.repeat(80)],
  ['x'.repeat(81), `${'x'.repeat(79)}…`],
])('quotes %j', (text, shown) => expect(plainText(quoted(text))).toBe(shown));

it.each([
  ['name: a\n"services" :\n  a: {kind: b}', true],
  ['services: [a]', false],
  ['apiVersion: v1\nservices:\n  a: 1', false],
  ['a:\n  {services: {}}', false],
  [`${'\n'.repeat(99_991)}services:`, true],
  [`${'\n'.repeat(99_992)}services:`, false],
])('tells whether text %# is a Compose file', (text, result) =>
  expect(isCompose(text)).toBe(result),
);
