import { expect, it } from 'vitest';
import { dropIndex, edgeSpeed } from './dropPlace.ts';

const CARDS = [0, 100, 200, 300].map((left) => ({ left, right: left + 100 }));

it('a card keeps its place until it passes the middle of a neighbor', () => {
  expect([49, 51, 150, 249, 251].map((x) => dropIndex(CARDS, 1, x))).toEqual([0, 1, 1, 1, 2]);
});

it('a card that is dropped beyond an end becomes the first or the last', () => {
  expect([-500, 900].map((x) => dropIndex(CARDS, 2, x))).toEqual([0, 3]);
});

it('the list scrolls only near its ends, and no faster beyond them', () => {
  const speed = (x: number): number => edgeSpeed({ left: 100, right: 500 }, x);
  expect(speed(300)).toBe(0);
  expect(speed(480)).toBeGreaterThan(0);
  expect(speed(500)).toBeGreaterThan(speed(480));
  expect(speed(900)).toBe(speed(500));
  expect(speed(120)).toBe(-speed(480));
});
