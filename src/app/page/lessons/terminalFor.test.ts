import { expect, it } from 'vitest';
import type { Lesson } from '../../../lessons/Lesson.ts';
import { isClicked, terminalFor } from './terminalFor.ts';

const task = (commands: readonly string[], rest = {}) => ({
  panel: 'terminal',
  solution: commands.map((run) => ({ run })),
  ...rest,
});
const GET = 'kubectl get pods';

it.each([
  ['one command', [task([GET])], 'small'],
  ['two commands', [task([GET, GET])], 'small'],
  ['work on a node', [task(['ssh worker-1 reboot'])], 'large'],
  ['a hidden cause', [task([GET], { causes: 'hidden' })], 'large'],
  [
    'a later task, which keeps the room',
    [task([GET]), task(['ssh worker-1 reboot'], { panel: undefined })],
    'small',
  ],
  ['a file', [task([GET], { open: 'web' })], 'none'],
])('the terminal for %s', (_, tasks, size) => {
  const lesson = { causes: 'shown', tasks } as unknown as Lesson;
  expect(terminalFor(lesson, tasks.length - 1)).toBe(size);
});

it.each([
  ['a selected node', [{ select: 'Node/worker-1' }], true],
  ['the Access panel', [{ panel: 'access' }], true],
  ['a task that may be written from scratch', [{}], false],
  ['a selection with a line of the editor', [{ select: 'Pod/default/web', line: 3 }], false],
  ['a selection after a file', [{ open: 'web' }, { select: 'Pod/default/web' }], false],
])('the empty editor is folded for %s', (_, tasks, isFolded) => {
  expect(isClicked({ tasks } as unknown as Lesson, tasks.length - 1)).toBe(isFolded);
});
