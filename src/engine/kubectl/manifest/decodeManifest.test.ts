import { expect, it } from 'vitest';
import { fromBytes } from '../../go/bytes.ts';
import { cp949 } from '../../../tooling/testing/savedForms.ts';
import { decodeManifest } from './decodeManifest.ts';

const read = (...parts: readonly Buffer[]) => decodeManifest(fromBytes(Buffer.concat(parts)));

it.each([
  '# 한\na: b\n',
  'a: b # 한\r\n# 한한\r\n',
  'a: b\n--- # 한\nc: [d, # 한\n  e]',
  'a: | # 한\n  b\n# 한\nc: "#"',
])('accepts the comments of %j in CP949', (text) => {
  expect(read(cp949(text))).toEqual({ text: text.replaceAll('한', '\uFFFD\uFFFD') });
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

it('reads UTF-8 values below a comment in Latin-1', () => {
  const rest = 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\ndata:\n  k: café # 글\n';
  expect(read(Buffer.from('# caf\xe9\n', 'latin1'), Buffer.from(rest))).toEqual({
    text: `# caf\uFFFD\n${rest}`,
  });
});

it('refuses such comments after a byte order mark, as kubectl does', () => {
  expect(read(Buffer.from('\uFEFF'), cp949('# 한'))).toEqual({ refused: 'encoding', line: 1 });
});
