import { gunzipSync, gzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { TEXT_MAX } from '../../limits.ts';
import { fromBytes, toBytes } from '../../../go/bytes.ts';
import { fromGzip, toGzip } from './gzip.ts';

const TEXT = Array.from({ length: 20_000 }, (_, i) => `${(i * i) % 9973} 한\n`).join('');
const real = (text: string): string => fromBytes(gzipSync(toBytes(text)));

it('reads what zlib has compressed, also several members and padding', () => {
  for (const text of [TEXT, '', '\udcff\0']) expect(fromGzip(real(text))).toBe(text);
  expect(fromGzip(real(TEXT) + real('') + real('end'))).toBe(`${TEXT}end`);
  expect(fromGzip(real(TEXT) + '\0'.repeat(5000))).toBe(TEXT);
});

it('compresses for zlib, without a time', () => {
  const bytes = toBytes(toGzip(TEXT));
  expect(String(gunzipSync(bytes))).toBe(TEXT);
  expect(bytes.length).toBeLessThan(TEXT.length / 2);
  expect([...bytes.subarray(3, 8)]).toEqual([0, 0, 0, 0, 0]);
});

it('reads and writes the uncompressed form that stored states hold', () => {
  const stored = fromBytes(
    Buffer.from('1f8b0800000000000003010300fcff68690a7a7a6fed03000000', 'hex'),
  );
  expect(fromGzip(stored)).toBe('hi\n');
  expect(toGzip('hi\n', 0)).toBe(stored);
  expect(fromGzip(toGzip(TEXT, 0))).toBe(TEXT);
});

it('refuses damaged data and too much output', () => {
  const bytes = gzipSync(TEXT);
  for (const end of [2, 10, 500, -8, -2])
    expect(() => fromGzip(fromBytes(bytes.subarray(0, end))), `${end}`).toThrow(
      'invalid compressed',
    );
  expect(() => fromGzip(toGzip('hello', 0).replace('hello', 'jello'))).toThrow(
    'invalid compressed',
  );
  expect(() => fromGzip('plain')).toThrow('not in gzip format');
  expect(() => fromGzip(real('a'.repeat(TEXT_MAX + 1)))).toThrow('more than 8 MiB');
});
