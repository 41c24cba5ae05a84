import { expect, it } from 'vitest';
import { safeSubstitute } from './safeSubstitute.ts';

it.each([
  ['%s#/a/b#/c#', String.raw`%s#/a/b#\/c#e`],
  ["'<,'>s,a/b,c", "'<,'>s#a/b#c#e"],
  [String.raw`2,$s/\/a\.b/\/#/g`, String.raw`2,$s@/a\.b@\/#@g`],
  [String.raw`s/a/&\.\&\1/`, String.raw`s#a#\0.&\1#e`],
  ['%s/a/b/g', '%s/a/b/g'],
  ['w /tmp/s/a/b', 'w /tmp/s/a/b'],
  ['set sw=2', 'set sw=2'],
])('%s runs as %s', (typed, run) => expect(safeSubstitute(typed)).toBe(run));
