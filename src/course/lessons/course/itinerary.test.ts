import { expect, it } from 'vitest';
import type { Destination } from './itinerary.ts';
import { continueOf, isChapterDone, nextAfter, startOf } from './itinerary.ts';
import { resolveCourse } from './resolveCourse.ts';
import type { CourseItem } from './Syllabus.ts';

const ITEMS: CourseItem[] = [
  { key: 'lecture/a', kind: 'lecture', id: 'a', title: 'a' },
  ...['a', 'b', 'extra'].map((id): CourseItem => ({
    key: `lesson/${id}`,
    kind: 'lesson',
    id,
    title: id,
    tasks: [`${id}.1`],
  })),
];

const COURSE = resolveCourse(
  {
    id: 'week',
    title: 'Week',
    chapters: [
      {
        id: 'one',
        understand: ['lecture/a'],
        predict: ['experiment/unknown'],
        practice: ['lesson/a'],
        fix: ['lesson/a'],
        optional: ['lesson/extra'],
      },
      { id: 'empty' },
      { id: 'two', practice: ['lesson/a', 'lesson/b'] },
    ],
  },
  { items: new Map(ITEMS.map((item) => [item.key, item])), chapters: [] },
);

function named(to: Destination | undefined): string | undefined {
  if (to?.kind === 'item') return [to.chapter.id, to.item.key, to.step].join(' ').trim();
  return to?.kind === 'chapter' ? to.chapter.id : to?.kind;
}

it.each([
  [0, 'lecture/a', 'one lesson/a'],
  [0, 'lesson/a', 'two'],
  [0, 'lesson/extra', 'one'],
  [2, 'lesson/a', 'two lesson/b'],
  [2, 'lesson/b', 'test'],
])('in chapter %i, leads from %s to %s', (chapter, from, to) => {
  const item = ITEMS.find(({ key }) => key === from)!;
  expect(named(nextAfter(COURSE, COURSE.chapters[chapter]!, item))).toBe(to);
});

it('needs only the available main items, and counts a repeated one everywhere', () => {
  const progress = { done: ['a.1'], seen: ['lecture/a'] };
  expect(
    COURSE.chapters.map((chapter) => [
      isChapterDone(chapter, progress),
      named(startOf(chapter, progress)),
    ]),
  ).toEqual([
    [true, 'one lecture/a'],
    [false, undefined],
    [false, 'two lesson/b'],
  ]);
});

it.each([
  ['nothing', '', [], [], undefined],
  ['only a search result', '', [], ['lecture/a'], undefined],
  ['old progress', '', ['a.1'], [], 'two lesson/b'],
  ['an unfinished lecture', 'one lecture/a third', [], [], 'one lecture/a third'],
  ['a finished lecture', 'one lecture/a last', [], ['lecture/a'], 'one lesson/a'],
  ['a skipped lecture', 'one lesson/a', ['a.1'], [], 'two lesson/b'],
  ['the last item', 'two lesson/b', ['a.1', 'b.1'], [], 'one lecture/a'],
  ['a repeated item', 'two lesson/a', [], [], 'two lesson/a'],
  ['an optional item', 'one lesson/extra', ['extra.1'], [], 'one lecture/a'],
  ['a moved item', 'gone lesson/b', [], [], 'two lesson/b'],
  ['a removed item', 'one lesson/gone', [], ['lecture/a'], 'one lesson/a'],
  ['everything', 'two lesson/b', ['a.1', 'b.1'], ['lecture/a'], 'test'],
])('continues after %s', (...[, last, done, seen, to]) => {
  const [chapter = '', item, step] = last.split(' ');
  const place = item === undefined ? undefined : { course: 'week', chapter, item, step };
  expect(named(continueOf(COURSE, { done, seen, place }))).toBe(to);
});
