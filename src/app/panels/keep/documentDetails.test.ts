import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { lectureDocument } from '../../base/documents/kinds.ts';
import { copyNumber, slideCount } from './documentDetails.ts';

function numbers(names: Readonly<Record<string, string>>): readonly (string | undefined)[] {
  const listed = Object.entries(names).map(([key, name]) => ({ key, name }));
  return listed.map((one) => copyNumber(one, listed));
}

function slidesIn(path: string): number | undefined {
  const source = readFileSync(new URL(`../../../../${path}`, import.meta.url), 'utf8');
  return slideCount(lectureDocument({ key: 'week', name: 'Week' }, source));
}

it('gives each copy its own number, also after the original is deleted', () => {
  const copies = { 'week-2': 'B', 'week-3': 'B', 'week-2-2': 'B' };
  expect(numbers({ week: 'A', ...copies })).toEqual([undefined, '2', '3', '2-2']);
  expect(numbers({ 'week-2': 'B', 'week-3': 'B' })).toEqual(['2', '3']);
});

it('does not take the number in an id for that of a copy', () => {
  const listed = { 'week-2': 'A', 'week-3': 'B', 'week-3-2': 'B' };
  expect(numbers(listed)).toEqual([undefined, undefined, '2']);
});

it('counts the slides of recorded lectures only', () => {
  expect(slidesIn('e2e/recordings/released/1.1.0.lecture.yaml')).toBe(4);
  expect(slidesIn('e2e/recordings/released/1.2.0.lecture.yaml')).toBe(5);
  expect(slidesIn('src/course/scenarios/lectures/core-concepts.yaml')).toBeUndefined();
});
