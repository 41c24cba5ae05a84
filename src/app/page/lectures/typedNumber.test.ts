import { beforeEach, expect, it } from 'vitest';
import type { OutlineEntry } from '../../../course/lessons/lecture/outline.ts';
import { clearTypedNumber, numberAction, useTypedNumber } from './typedNumber.ts';
import type { Place } from './Walk.ts';

const OUTLINE = [
  { first: 1, last: 1 },
  { first: 2, last: 10 },
  { first: 11, last: 12 },
] as OutlineEntry[];

/** Presses keys, and returns where they have led and which of them kept their usual meaning. */
function press(...keys: string[]) {
  const [places, passed]: [Place[], string[]] = [[], []];
  for (const key of keys) {
    const act = numberAction({ key } as KeyboardEvent, OUTLINE, (place) => places.push(place));
    if (act) act();
    else passed.push(key);
  }
  return { places, passed };
}

beforeEach(clearTypedNumber);

it('goes to the typed slide, also within a step', () => {
  press('1', '2');
  expect(useTypedNumber.getState().digits).toBe('12');
  expect(press('Enter', 'Enter')).toEqual({ places: [{ step: 2, slide: 1 }], passed: ['Enter'] });
});

it('takes Backspace and Escape only while there are digits', () => {
  expect(press('2', '7', 'Backspace', 'Enter').places).toEqual([{ step: 1, slide: 0 }]);
  expect(press('2', 'Escape', 'Escape', 'Backspace').passed).toEqual(['Escape', 'Backspace']);
});

it.each(['0', '13'])('refuses slide %s, and starts over with the next digit', (number) => {
  expect(press(...number.split(''), 'Enter')).toEqual({ places: [], passed: [] });
  expect(useTypedNumber.getState()).toEqual({ digits: number, isRefused: true });
  expect(press('1', 'Enter').places).toEqual([{ step: 0, slide: 0 }]);
});

it('forgets the digits at any other key', () => {
  expect(press('2', 'PageDown', 'Enter')).toEqual({ places: [], passed: ['PageDown', 'Enter'] });
});
