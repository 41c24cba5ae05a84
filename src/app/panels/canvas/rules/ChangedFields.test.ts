import { expect, it } from 'vitest';
import { changeLines } from './ChangedFields.tsx';
import type { MapMarks } from './mapMarks.ts';

const FIELD = {
  object: 'logs',
  path: '',
  name: 'tolerations.key',
  after: 'node-role.kubernetes.io',
};

it.each([
  [0, 0, 30, 0],
  [2, 0, 65, 1],
  [2, 0, 48, 2],
  [2, 3, 48, 2],
  [2, 3, 31, 3],
])(
  'gives %i fields and %i more in a width of %i their %i lines',
  (count, moreFields, room, lines) => {
    const marks = { fields: Array.from({ length: count }, () => FIELD), moreFields };
    expect(changeLines(marks as unknown as MapMarks, room)).toBe(lines);
  },
);
