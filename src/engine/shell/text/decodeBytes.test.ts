import { expect, it } from 'vitest';
import { cp949, savedForms } from '../../../tooling/testing/savedForms.ts';
import { decodeBytes } from './decodeBytes.ts';

const utf16 = (text: string): Buffer => Buffer.from(text, 'utf16le');

it.each(['kind: Pod\n', '# 가나다 대표 글을 읽는 설정입니다\nkind: Pod\n', 'a: "😀 \uFFFD"\n'])(
  'reads UTF-8, and UTF-16 with a mark (%#)',
  (text) => {
    const forms = savedForms(text).map(decodeBytes);
    expect(forms.slice(0, 4)).toEqual(Array.from({ length: 4 }, () => ({ text })));
    expect(forms.slice(4)).toEqual(
      Array.from({ length: 4 }, () => ({ text: text.replaceAll('\n', '\r\n') })),
    );
  },
);

it('reads an empty file, and carriage returns alone as line ends', () => {
  expect(decodeBytes(Buffer.alloc(0))).toEqual({ text: '' });
  expect(decodeBytes(Buffer.from('a: 1\rb: 2'))).toEqual({ text: 'a: 1\nb: 2' });
});

it.each([
  ['CP949', cp949('a: b\r\n# 한\r\n'), 'encoding', 2],
  ['Latin-1', Buffer.from('a\rb\rcafé', 'latin1'), 'encoding', 3],
  [
    'CP949 after a real U+FFFD',
    Buffer.concat([Buffer.from('\uFFFD\n'), cp949('한')]),
    'encoding',
    2,
  ],
  ['UTF-16 that was cut', utf16('\uFEFFa\nb').subarray(0, -1), 'encoding', 2],
  ['UTF-16 with half a pair', utf16('\uFEFFa\n\ud83db'), 'encoding', 2],
  [
    'UTF-16 appended to UTF-8',
    Buffer.concat([Buffer.from('a: 1\nb: 2\n'), utf16('c: 3\r\n')]),
    'utf16',
    3,
  ],
  ['UTF-16LE without a mark', utf16('#가나다\nkind: Pod\n'), 'utf16', 1],
  ['UTF-16BE without a mark', utf16('kind: Pod\n').swap16(), 'utf16', 1],
  ['a program with UTF-16 in it', utf16('MZ\0\0VERSION'), 'binary', 1],
  ['UTF-32', Buffer.from([0xff, 0xfe, 0, 0, 0x61, 0, 0, 0]), 'binary', 1],
  ['PNG', Buffer.from([0x89, 0x50, 0x4e, 0x47, 13, 10, 26, 10, 0, 0, 0, 13]), 'binary', 1],
])('refuses %s at its line', (_, bytes, refused, line) => {
  expect(decodeBytes(bytes)).toEqual({ refused, line });
});
