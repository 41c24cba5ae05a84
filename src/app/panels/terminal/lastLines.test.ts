import { expect, it } from 'vitest';
import { KEPT, lastLines } from './lastLines.ts';

const kept = (...texts: string[]): string[] =>
  lastLines(texts.map((text) => ({ text }))).map((piece) => piece.text);

it('keeps 5,000 lines, however the output was divided', () => {
  const lines = Array.from({ length: 6000 }, (_, i) => `${i}\n`);
  expect(kept(...lines)).toEqual(lines.slice(1000));
  expect(kept('old\n', lines.join(''))).toEqual([lines.slice(1000).join('')]);
  expect(kept(lines.join(''), 'open')).toEqual([lines.slice(1001).join(''), 'open']);
  expect(kept('a\n', 'b')).toEqual(['a\n', 'b']);
});

it('keeps the end of a line without end', () => {
  const long = 'y'.repeat(KEPT.characters);
  expect(kept(long, long, 'z')).toEqual([long.slice(1), 'z']);
});
