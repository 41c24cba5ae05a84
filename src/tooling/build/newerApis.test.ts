import { expect, it } from 'vitest';
import { newerApisIn } from './newerApis.ts';

it.each([
  ['AbortSignal.any([a, b])', 'AbortSignal.any'],
  ['URL.canParse(text)', 'URL.canParse'],
  ['Promise.withResolvers<void>()', 'Promise.withResolvers'],
  ['Object.groupBy(pods, nodeOf)', 'Object.groupBy'],
  ['await Array.fromAsync(lines)', 'Array.fromAsync'],
  ['await scheduler.yield()', 'scheduler.yield'],
  ['menu.current?.showPopover()', '.showPopover'],
  ['document.caretPositionFromPoint(x, y)', 'document.caretPositionFromPoint'],
  ['new EyeDropper()', 'EyeDropper'],
  ['Iterator.from(pods)', 'Iterator.from'],
])('finds %s', (code, name) => {
  expect(newerApisIn(code)).toContain(name);
});

it('accepts older APIs, comments, strings and names of the project', () => {
  const code = `
    import { Scheduler } from './Scheduler.ts';
    // Not AbortSignal.any(), which is newer.
    new Scheduler(structuredClone(pods.toSorted()), AbortSignal.timeout(1), 'URL.canParse()');`;
  expect(newerApisIn(code)).toEqual([]);
});
