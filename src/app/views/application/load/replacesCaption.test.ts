import { expect, it } from 'vitest';
import type { Beat } from '../../../base/stores/Scene.ts';
import { replacesCaption } from './replacesCaption.ts';

const beat = (caption: Beat['caption'], percent: number): Beat => ({
  name: 'appLoad:load',
  caption,
  params: { percent },
  ms: 0,
});

it.each([
  ['a share that has moved far, at once', beat('appLoad:fails.empty', 33), 0, true],
  ['no share that has moved a little', beat('appLoad:fails.empty', 5), 9000, false],
  ['such a share after ten seconds', beat('appLoad:fails.empty', 5), 10_000, true],
  ['no news before the caption could be read', beat('appLoad:recovered', 33), 2000, false],
  ['news after three seconds', beat('appLoad:recovered', 2), 3000, true],
  ['never the same again', beat('appLoad:fails.empty', 2), Infinity, false],
])('a load tells %s', (_, next, ageMs, expected) => {
  expect(replacesCaption(next, beat('appLoad:fails.empty', 2), ageMs)).toBe(expected);
});
