import { expect, it } from 'vitest';
import { decodeManifest, MANIFEST_MAX } from './decodeManifest.ts';

const TEXT = 'kind: Pod\r\n# 우분투\r\n';

function utf16(text: string, big: boolean): Uint8Array {
  const bytes = new Uint8Array(text.length * 2);
  const view = new DataView(bytes.buffer);
  for (let i = 0; i < text.length; i++) view.setUint16(i * 2, text.charCodeAt(i), !big);
  return bytes;
}

it('a file is read as editors save it', () => {
  const utf8 = new TextEncoder();
  expect(decodeManifest(utf8.encode(TEXT))).toEqual({ text: TEXT });
  expect(decodeManifest(utf8.encode(`\uFEFF${TEXT}`))).toEqual({ text: TEXT });
  expect(decodeManifest(utf8.encode('a: 1\rb: 2'))).toEqual({ text: 'a: 1\nb: 2' });
  for (const big of [false, true]) {
    expect(decodeManifest(utf16(`\uFEFF${TEXT}`, big))).toEqual({ text: TEXT });
    const plain = 'kind: Pod\r\nmetadata: { name: a-long-enough-name }\r\n';
    expect(decodeManifest(utf16(plain, big))).toEqual({ text: plain });
  }
});

it('what is no text is refused with its reason', () => {
  const png = Uint8Array.of(0x89, 0x50, 0x4e, 0x47, 13, 10, 26, 10, 0, 0, 0, 13);
  expect(decodeManifest(png)).toEqual({ refused: 'binary' });
  const eucKr = Uint8Array.of(0x61, 0x3a, 0x20, 0x62, 0x0a, 0x23, 0x20, 0xbf, 0xec, 0x0a);
  expect(decodeManifest(eucKr)).toEqual({ refused: 'encoding', line: 2 });
  expect(decodeManifest(new Uint8Array(MANIFEST_MAX + 1))).toEqual({ refused: 'tooLarge' });
});
