import { expect, it } from 'vitest';
import { keyToLive } from './liveKeys.ts';

it('does not name Escape for a demo where it returns to the article', () => {
  expect([keyToLive(false), keyToLive(true)]).toEqual(['Escape', 'l']);
});
