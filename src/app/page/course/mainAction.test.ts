import * as v from 'valibot';
import { expect, it } from 'vitest';
import type { CourseChapter } from '../../../course/lessons/course/Syllabus.ts';
import { PROGRESS } from '../../../course/lessons/Progress.ts';
import { mainAction, reachedChapter } from './mainAction.ts';

const chapterOf = (id: string): CourseChapter => ({
  id,
  title: id,
  needs: [],
  misconceptions: [],
  understand: [],
  predict: [],
  practice: [{ key: `lesson/${id}`, kind: 'lesson', id, title: id, tasks: [`${id}.task`] }],
  fix: [],
  build: [],
  optional: [],
});

const course = { id: 'course', title: 'Course', chapters: ['a', 'b', 'c'].map(chapterOf) };

it.each([
  [[], 'a', ['start a', 'start b', 'start c']],
  [['a.task'], 'b', ['continue b', 'start b', 'start c']],
  [['a.task', 'b.task', 'c.task'], 'c', ['test', 'test', 'test']],
])('with %j done, the page opens on chapter %s, and the buttons are %j', (done, id, buttons) => {
  const progress = v.parse(PROGRESS, { done });
  const actions = course.chapters.map((chapter) => mainAction(course, chapter, progress)!);
  expect(reachedChapter(course, progress)?.id).toBe(id);
  expect(actions.map(({ label, to }) => (to ? `${label} ${to.item.id}` : label))).toEqual(buttons);
});
