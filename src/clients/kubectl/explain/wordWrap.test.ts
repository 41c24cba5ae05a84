import { expect, test } from 'vitest';
import { wordWrap } from './wordWrap.ts';

test('[KC10] lines end at spaces, and what is too long for a line has one of its own', () => {
  expect(wordWrap('one two three', 8)).toBe('one two\nthree');
  expect(wordWrap('one  two\n\nthree four', 8)).toBe('one  two\n\nthree\nfour');
  expect(wordWrap('see https://kubernetes.io now', 8)).toBe('see\nhttps://kubernetes.io\nnow');
});
