import { expect, it } from 'vitest';
import type { Placed } from './layout/places.ts';
import { asManyAsFit, subjectIn } from './subjectIn.ts';

it('finds a NetworkPolicy at the plate of its gate', () => {
  const [key, box] = ['NetworkPolicy/default/cart', { x: 10, y: 20, w: 100, h: 40 }];
  const sheet = { things: [{ id: 'gate#plate', shape: 'gate', key, box }], routed: [] };
  const frames = [{ sheet, top: 5 }] as unknown as Placed[];
  expect(subjectIn(frames, [key])?.box).toEqual({ ...box, y: 25 });
  expect(subjectIn(frames, ['NetworkPolicy/default/other'])).toBeUndefined();
});

const at = (id: string, y: number) => ({ id, box: { x: 0, y, w: 100, h: 80 } });

it('keeps a card in view with its Service, but not with a changed Secret far below', () => {
  const subjects = [undefined, at('card', 100), at('secret', 500), at('service', 0)];
  expect(asManyAsFit(subjects, 240)).toEqual({
    id: 'card service',
    box: { x: 0, y: 0, w: 100, h: 180 },
  });
  expect(asManyAsFit(subjects, 600)?.box.h).toBe(580);
});
