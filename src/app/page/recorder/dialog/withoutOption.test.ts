import { expect, it } from 'vitest';
import { withoutOption } from './withoutOption.ts';

it('the marked answer stays the same option and cannot be removed', () => {
  const marked = [0, 1, 2, 3].map((index) => {
    const left = withoutOption({ options: ['a', 'b', 'c', 'd'], answer: 2 }, index);
    return left?.options[left.answer];
  });
  expect(marked).toEqual(['c', 'c', undefined, 'c']);
});
