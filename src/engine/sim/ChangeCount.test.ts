import { expect, it } from 'vitest';
import { ChangeCount } from './ChangeCount.ts';
import { PMap } from './PMap.ts';

it('increases with each change and load of its maps, and with nothing else', () => {
  const shared = new PMap<string, { n: number }>();
  const own = new PMap<string, number>();
  const both = new ChangeCount([shared, own]);
  const one = new ChangeCount([shared]);
  const empty = shared.snap();
  shared.set('a', { n: 1 });
  shared.edit('a');
  shared.get('a');
  shared.delete('absent');
  shared.delete('a');
  shared.load(empty);
  own.set('b', 1);
  own.clear();
  expect([one.value, both.value]).toEqual([4, 6]);
});
