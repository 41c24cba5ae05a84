import { expect, it } from 'vitest';
import { fromBytes } from '../../go/bytes.ts';
import { cp949 } from '../../../tooling/testing/savedForms.ts';
import { decodeManifest } from './decodeManifest.ts';

const read = (...parts: readonly Buffer[]) => decodeManifest(fromBytes(Buffer.concat(parts)));

/** 체크 in CP949, which is also valid UTF-8. */
const CHECK = Buffer.from([0xc3, 0xbc, 0xc5, 0xa9]);

it.each([
  '# 한\na: b\n',
  'a: b # 한\r\n# 한한\r\n',
  'a: b\n--- # 한\nc: [d, # 한\n  e]',
  'a: | # 한\n  b\n# 한\nc: "#"',
])('reads the comments of %j in CP949', (text) => {
  expect(read(cp949(text))).toEqual({ text });
});

it.each([
  ['# 한\na: 한\n', 2],
  ['# 한\n한: b\n', 2],
  ['# 한\na: b#한\n', 2],
  ['# 한\na: "b\n  # 한"\n', 3],
  ['# 한\na: |\n  b\n  # 한\n', 4],
  ['{"a":\n"# 한"}', 2],
  ['# 한\ra: 한', 2],
])('refuses the value of %j in CP949 at line %i', (text, line) => {
  expect(read(cp949(text))).toEqual({ refused: 'encoding', line });
});

it('keeps UTF-8 beside such comments, and replaces the bytes of other encodings', () => {
  expect(read(Buffer.from('# caf\xe9\n', 'latin1'), Buffer.from('a: 한 # 글'))).toEqual({
    text: '# caf\uFFFD\na: 한 # 글',
  });
});

it('does not misread CP949 that happens to be valid UTF-8', () => {
  expect(read(cp949('# 한\n# '), CHECK)).toEqual({ text: '# 한\n# 체크' });
  expect(read(cp949('# 한\na: '), CHECK)).toEqual({ refused: 'encoding', line: 2 });
});

it('refuses such comments after a byte order mark, as kubectl does', () => {
  expect(read(Buffer.from('\uFEFF'), cp949('# 한'))).toEqual({ refused: 'encoding', line: 1 });
});
