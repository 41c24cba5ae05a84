import { describe, expect, it } from 'vitest';
import { sortObjects } from './sortBy.ts';

describe('--sort-by', () => {
  it.each([
    ['numbers by value', [-2, -1, 2, 10, 100]],
    ['quantities by value', ['500m', '2', '10', '1k', '1Ki']],
    ['other texts by their characters', ['Web', 'web-10', 'web-2']],
    ['objects without the field first', [undefined, 1, 2]],
  ])('sorts %s', (_, values) => {
    const sorted = values.map((value) => (value === undefined ? {} : { value }));
    expect(sortObjects(sorted.toReversed(), '.value')).toEqual(sorted);
  });

  it('refuses a field that no object has, and one that has no order', () => {
    expect(() => sortObjects([{ a: 1 }], '.b')).toThrow("couldn't find any field with path");
    expect(() => sortObjects([{ a: {} }, { a: {} }], '.a')).toThrow('unsortable type');
  });
});
