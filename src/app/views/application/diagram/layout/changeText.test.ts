import { expect, it } from 'vitest';
import type { FieldChange } from './Changes.ts';
import { fieldSpans } from './changeText.ts';
import type { Setting } from './Drawing.ts';

const TEXT = '-text=312 books in stock';
const FIELD = { name: 'args', was: `-listen=:8080 ${TEXT}`, now: TEXT } as FieldChange;

const valuesIn = (width: number) =>
  fieldSpans(FIELD, width, { changes: { side: 'both' } } as Setting).flatMap(
    ({ change }) => change ?? [],
  );

it('keeps the words that differ when two values do not fit', () => {
  expect(valuesIn(900)).toEqual([{ was: FIELD.was, now: TEXT }]);
  expect(valuesIn(260)).toEqual([{ was: '-listen=:8080', now: '-text=312' }]);
});
