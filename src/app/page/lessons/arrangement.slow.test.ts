import { expect, it } from 'vitest';
import { BUILT_IN_COURSES } from '../../../course/lessons/builtInCourses.ts';
import type { Lesson } from '../../../course/lessons/Lesson.ts';
import { arrangementOf, toolOf } from './arrangement.ts';

const LESSONS = BUILT_IN_COURSES.flatMap(({ lessons }) => lessons);

it.each([
  ['nothing named', [{}], 'editor', ['editor']],
  [
    'a later file',
    [{ panel: 'terminal' }, { open: 'a' }, {}],
    'both',
    ['terminal', 'editor', 'terminal'],
  ],
  ['commands', [{ panel: 'terminal', view: 'application' }], 'terminal', ['terminal']],
  ['a later path', [{ panel: 'terminal' }, { view: 'traffic' }], 'wide', ['terminal', 'terminal']],
  ['only a path', [{ view: 'traffic' }], 'picture', [undefined]],
  ['a node', [{ select: 'Node/worker-1' }, {}], 'editor', ['inspector', 'inspector']],
])('a lesson with %s', (_, tasks, arrangement, tools) => {
  const lesson = { tasks } as unknown as Lesson;
  expect(arrangementOf(lesson)).toBe(arrangement);
  expect(tasks.map((_task, index) => toolOf(lesson, index))).toEqual(tools);
});

it.each(LESSONS)('$id has room for what its tasks name', (lesson) => {
  const { tasks } = lesson;
  const hasFile = tasks.some(({ open }) => open);
  const hasTerminal = tasks.some(({ panel }) => panel === 'terminal');
  const hasPath = tasks.some(({ view }) => view === 'traffic');
  const withTerminal = hasFile ? ['both'] : hasPath ? ['wide'] : ['terminal', 'wide'];
  const without = hasPath && !hasFile ? ['picture'] : ['editor'];
  expect(hasTerminal ? withTerminal : without).toContain(arrangementOf(lesson));
});
