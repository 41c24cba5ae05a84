import { expect, it } from 'vitest';
import type { Placed } from './layout/places.ts';
import { subjectIn } from './subjectIn.ts';

it('finds a NetworkPolicy at the plate of its gate', () => {
  const [key, box] = ['NetworkPolicy/default/cart', { x: 10, y: 20, w: 100, h: 40 }];
  const sheet = { things: [{ id: 'gate#plate', shape: 'gate', key, box }], routed: [] };
  const frames = [{ sheet, top: 5 }] as unknown as Placed[];
  expect(subjectIn(frames, [key])?.box).toEqual({ ...box, y: 25 });
  expect(subjectIn(frames, ['NetworkPolicy/default/other'])).toBeUndefined();
});
