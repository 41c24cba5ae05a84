import { expect, it } from 'vitest';
import { isProse } from './textShape.ts';

it.each([
  ['**Title**', false],
  ['**Title** and a **word**', false],
  ['**replicas**가 **5** 입니다.', true],
  ['It has **five** Pods.', true],
])('tells a heading from a bold word: %s', (text, expected) => {
  expect(isProse(text)).toBe(expected);
});
