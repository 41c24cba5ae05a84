import { expect, it } from 'vitest';
import { keysBack, keyToLive } from './liveKeys.ts';

it('leads back from a demo by a clicker, but not while Present has the clicker', () => {
  expect(keysBack(false)).toEqual(['PageDown', 'PageUp', 'F2']);
  expect(keysBack(true)).toEqual(['F2']);
});

it('does not name Escape for a demo where it returns to the article', () => {
  expect([keyToLive(false), keyToLive(true)]).toEqual(['Escape', 'l']);
});
