import { expect, it } from 'vitest';
import { withoutOption } from './withoutOption.ts';

it('the marked answer stays the same option when another one is removed', () => {
  const marked = [0, 1, 2, 3].map((index) => {
    const { options, answer } = withoutOption({ options: ['a', 'b', 'c', 'd'], answer: 2 }, index);
    return options[answer];
  });
  expect(marked).toEqual(['c', 'c', 'a', 'c']);
});
