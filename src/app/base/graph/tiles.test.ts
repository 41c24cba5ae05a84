import { expect, it } from 'vitest';
import type { PodRow } from '../../../protocol/rows.ts';
import { tilesOf } from './tiles.ts';

const pods = (count: number, bad: readonly number[]): readonly PodRow[] =>
  Array.from({ length: count }, (_, i) => {
    return { uid: String(i), class: bad.includes(i) ? 'failed' : 'good' } as PodRow;
  });
const shown = (all: readonly PodRow[]): string =>
  tilesOf(all)
    .map((p) => p.uid)
    .join(' ');

it('a small rack shows its Pods as they came, and what is wrong first where not all fit', () => {
  expect(shown(pods(4, [2]))).toBe('0 1 2 3');
  expect(tilesOf(pods(24, []))).toHaveLength(24);
  expect(shown(pods(40, []))).toBe(Array.from({ length: 22 }, (_, i) => i).join(' '));
  expect(shown(pods(40, [1, 39]))).toBe(
    `1 39 0 ${Array.from({ length: 19 }, (_, i) => i + 2).join(' ')}`,
  );
});
