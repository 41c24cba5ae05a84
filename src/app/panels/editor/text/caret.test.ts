import { expect, it, vi } from 'vitest';
import { moveCaret, typeInLine, useCaret } from './caret.ts';

it('only the first key in a line and leaving that line wake the listeners', () => {
  const listener = vi.fn();
  const stop = useCaret.subscribe(listener);
  for (const text of ['a: ', 'a: b', 'a: bc']) {
    typeInLine(1, text, true);
    moveCaret(1);
  }
  expect(listener).toHaveBeenCalledTimes(1);
  expect(useCaret.getState()).toEqual({ line: 1, written: 1, settled: 'a: ' });
  moveCaret(2);
  expect(listener).toHaveBeenCalledTimes(2);
  expect(useCaret.getState()).toEqual({ line: 2, written: 1, settled: undefined });
  stop();
});
