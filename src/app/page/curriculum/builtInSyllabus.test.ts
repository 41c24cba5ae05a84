import { expect, it } from 'vitest';
import { BUILT_IN_COURSES } from '../../../course/lessons/builtInCourses.ts';
import { classLecture } from '../../../course/lessons/class/classLecture.ts';
import type { Destination } from '../../../course/lessons/course/itinerary.ts';
import { isItemDone, nextAfter, startOf } from '../../../course/lessons/course/itinerary.ts';
import type { Phase } from '../../../course/lessons/course/Syllabus.ts';
import { MAIN_PHASES, PHASES } from '../../../course/lessons/course/Syllabus.ts';
import { lectureOutline } from '../../../course/lessons/lecture/outline.ts';
import { readLecture } from '../../../course/lessons/lecture/readLecture.ts';
import { BUILT_IN_COURSE, BUILT_IN_ITEMS, UNLISTED_COURSES } from './builtInSyllabus.ts';
import { itemSource } from './itemSource.ts';

const { chapters } = BUILT_IN_COURSE;

const keysIn = (phases: readonly Phase[]): string[] =>
  chapters.flatMap((chapter) => phases.flatMap((phase) => chapter[phase].map(({ key }) => key)));

it('visits every main item once with Next, and ends at the test', () => {
  const visited: string[] = [];
  let at: Destination = { kind: 'chapter', chapter: chapters[0]! };
  while (at.kind !== 'test' && visited.length <= BUILT_IN_ITEMS.size) {
    if (at.kind === 'item') visited.push(at.item.key);
    at =
      at.kind === 'item'
        ? nextAfter(BUILT_IN_COURSE, at.chapter, at.item)
        : startOf(at.chapter, { done: [], seen: [] })!;
  }
  expect(visited).toEqual(keysIn(MAIN_PHASES));
});

it('has one place for each lesson, experiment and lecture of a chapter', () => {
  const all = [...BUILT_IN_ITEMS.values()].filter(
    ({ kind, id }) => kind !== 'lecture' || /^(chapter|more|real)-/.test(id),
  );
  // It was optional in an earlier chapter before it got its own, and teachers' courses rely on that.
  const twice = 'lesson/custom-resources';
  expect(keysIn(PHASES).sort()).toEqual([...all.map(({ key }) => key), twice].sort());
});

it('needs only earlier chapters, and has its texts in both languages', () => {
  for (const [index, { id, needs, title, question, about, misconceptions }] of chapters.entries()) {
    const earlier = chapters.slice(0, index).map((chapter) => chapter.id);
    expect(earlier).toEqual(expect.arrayContaining([...needs]));
    expect(earlier).not.toContain(id);
    for (const text of [title, question, about, ...misconceptions])
      expect(Object.keys(text ?? {}), id).toEqual(['en', 'ko']);
  }
});

it('links every lesson and experiment to a step that explains it', async () => {
  const items = [...BUILT_IN_ITEMS.values()];
  const steps: string[] = [];
  for (const lecture of items.filter(({ kind }) => kind === 'lecture')) {
    const read = readLecture(await itemSource(BUILT_IN_COURSE, lecture));
    if ('value' in read)
      steps.push(...lectureOutline(read.value).map(({ step }) => `${lecture.id}/${step.id}`));
  }
  const unexplained = items.filter(
    ({ kind, background = '' }) => kind !== 'lecture' && !steps.includes(background),
  );
  expect(unexplained.map(({ key }) => key)).toEqual([]);
});

it.each(chapters)('has a lecture in $id, which Present plays unchanged', async (chapter) => {
  const source = await itemSource(BUILT_IN_COURSE, chapter.understand[0]!);
  const headings = { votes: 'Predict', lab: 'Try it', more: 'More' };
  const plan = { ...chapter, lectures: [source], votes: [], labs: [], link: undefined, headings };
  const written = readLecture(source);
  expect(readLecture(classLecture(plan))).toMatchObject({
    value: { chapters: 'value' in written && written.value.chapters },
  });
});

it('keeps the nine released courses as one chapter each, with their finished lessons', () => {
  expect(UNLISTED_COURSES).toHaveLength(9);
  for (const course of UNLISTED_COURSES) {
    const { lessons } = BUILT_IN_COURSES.find(({ id }) => id === course.id)!;
    const done = lessons.flatMap(({ id, tasks }) => tasks.map((task) => `${id}.${task.id}`));
    const finished = course.chapters.map(({ practice }) =>
      practice.filter((item) => isItemDone(item, { done, seen: [] })).map(({ id }) => id),
    );
    expect(finished).toEqual([lessons.map(({ id }) => id)]);
  }
});
