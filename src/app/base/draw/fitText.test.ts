import { expect, it } from 'vitest';
import { fitName, fitPodName, fitText, wrapText, legible } from './fitText.ts';
import { textWidth } from '../kit/textWidth.ts';

it.each([
  [100, 'abcdefghij', 20],
  [90, 'abcdefghij', 18],
  [80, 'abcdefghij', 16],
  [79, 'abcdefgh…', 16],
  [0, 'a…', 16],
])('a text of 100 units in a width of %i is %s at size %i', (max, text, size) => {
  expect(fitText('abcdefghij', 20, 'mono', max)).toEqual([text, size]);
});

it('Hangul takes two cells of the monospaced font', () => {
  expect(textWidth('노드a', 10, 'mono')).toBe(25);
});

it('a name keeps its end as long as there is room, and always fits', () => {
  const name = 'payment-gateway-worker-12';
  expect(fitName(name, 10, textWidth(name, 10))).toBe(name);
  expect(fitName(name, 10, 80)).toMatch(/^payment.*…12$/);
  for (let max = 20; max < 140; max++)
    expect(textWidth(fitName(name, 10, max), 10)).toBeLessThanOrEqual(max);
});

it.each([
  ['web-7d4b9c-hfk9x', 'web', 200, ['web', '…hfk9x']],
  ['db-0', 'db', 200, ['db', '-0']],
  ['nginx', 'nginx', 200, ['nginx', '']],
  ['payment-gateway-7d4b9c-hfk9x', 'payment-gateway', 80, ['payment', '…hfk9x']],
])('the Pod %s of %s in a width of %i is %j', (name, workload, max, parts) => {
  expect(fitPodName({ name, workload }, 10, max)).toEqual(parts);
});

it('sentences break between words', () => {
  expect(wrapText('one two three', 10, textWidth('one two', 10))).toEqual(['one two', 'three']);
  expect(wrapText('', 10, 50)).toEqual([]);
});

it('enlarges a small text, and narrows its letters by a fifth at most', () => {
  expect(legible(36, 8, 12, 12)).toEqual({ x: 36, fontSize: 12 });
  expect(legible(36, 8, 9, 10)).toEqual({ x: 40, fontSize: 10, transform: 'scale(0.9 1)' });
  expect(legible(36, 8, 8, 12)).toEqual({ x: 45, fontSize: 10, transform: 'scale(0.8 1)' });
});
