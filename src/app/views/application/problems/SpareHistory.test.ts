import { expect, it } from 'vitest';
import { SpareHistory } from './SpareHistory.ts';

it('ends the back and forth of a callout that has room only while it is below the diagram', () => {
  const history = new SpareHistory();
  const isPlaced = (hasRoom: boolean, current = ''): boolean =>
    history.steady(['login'], [hasRoom ? 'spot' : undefined], current)[0] !== undefined;
  const rooms = [false, false, true, false, true, true];
  expect(rooms.map((hasRoom) => isPlaced(hasRoom))).toEqual([
    false,
    false,
    true,
    false,
    false,
    false,
  ]);
  expect(isPlaced(true, 'login')).toBe(true);
  // A problem that ends is forgotten.
  history.steady([], [], '');
  expect(isPlaced(true)).toBe(true);
});
