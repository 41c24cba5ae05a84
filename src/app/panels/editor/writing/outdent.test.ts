import { expect, it } from 'vitest';
import { outerColumn } from './outdent.ts';

it.each([
  ['spec:\n  containers:\n    - name: a\n      image: b', [6, 4, 2, 0]],
  ['spec:\n  containers:\n  - name: a', [4, 2, 0]],
  ['spec:\n    containers:\n        -   name: a\n# note\n', [12, 8, 4, 0]],
  ['metadata:\n  name: a', [7, 2, 0]],
  ['data:\n  script: |\n    if true; then', [6, undefined]],
])('Backspace below %j goes through the columns %j', (text, columns) => {
  const lines = [...text.split('\n'), ''];
  const reached = columns
    .slice(0, -1)
    .map((column) => outerColumn(lines, lines.length - 1, column!));
  expect(reached).toEqual(columns.slice(1));
});
