import { expect, it } from 'vitest';
import type { CourseItem, Syllabus } from '../../../../course/lessons/course/Syllabus.ts';
import { findPosition } from './findPosition.ts';

const DNS: CourseItem = { key: 'lesson/dns', kind: 'lesson', id: 'dns', title: 'DNS' };
const EMPTY = {
  needs: [],
  misconceptions: [],
  understand: [],
  predict: [],
  fix: [],
  build: [],
  optional: [],
};

function courseWith(id: string, ...lists: readonly CourseItem[][]): Syllabus {
  const chapters = lists.map((practice, i) => ({
    ...EMPTY,
    id: `week-${i + 1}`,
    title: '',
    practice,
  }));
  return { id, title: id, chapters };
}

it('finds an item in the first course that has it', () => {
  const courses = [
    courseWith('a', [{ ...DNS, isUnavailable: true }]),
    courseWith('b', [DNS]),
    courseWith('c', [DNS]),
  ];
  expect(findPosition(courses, DNS.key)?.course.id).toBe('b');
  expect(findPosition(courses, 'experiment/dns')).toBeUndefined();
});

it('keeps a repeated item in the chapter from which it was opened', () => {
  const courses = [courseWith('a', [DNS], [DNS])];
  const place = { course: 'a', chapter: 'week-2', item: DNS.key };
  expect(findPosition(courses, DNS.key)?.chapter.id).toBe('week-1');
  expect(findPosition(courses, DNS.key, place)?.chapter.id).toBe('week-2');
});
