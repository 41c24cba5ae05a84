import { readFileSync } from 'node:fs';
import i18next from 'i18next';
import * as v from 'valibot';
import { expect, it, vi } from 'vitest';
import { chapterOutlines } from '../../../course/lessons/class/chapterOutlines.ts';
import { classTable } from '../../../course/lessons/class/classTable.ts';
import {
  continueOf,
  isChapterDone,
  isItemDone,
  mainItems,
} from '../../../course/lessons/course/itinerary.ts';
import { resolveCourse } from '../../../course/lessons/course/resolveCourse.ts';
import type { Syllabus } from '../../../course/lessons/course/Syllabus.ts';
import { PHASES } from '../../../course/lessons/course/Syllabus.ts';
import { lectureOutline } from '../../../course/lessons/lecture/outline.ts';
import { mergeProgress, PROGRESS_FILE } from '../../../course/lessons/Progress.ts';
import { findClass } from '../lectures/class/findClass.ts';
import { findLecture } from '../lectures/findLecture.ts';
import { BUILT_IN_COURSE, BUILT_IN_ITEMS } from './builtInSyllabus.ts';

vi.mock('../../base/kit/loadTexts.ts', () => ({ loadTexts: () => Promise.resolve() }));
vi.mock('../lectures/class/courseLink.ts', () => ({ labLink: () => undefined }));
vi.mock('./courses.ts', () => ({
  loadCourses: () => Promise.resolve(),
  findCourse: () => BUILT_IN_COURSE,
}));

await i18next.init({ lng: 'en', resources: {} });

/** The items of 1.3.0, each with its tasks or steps. */
const RELEASED = readFileSync(
  new URL('../../../../e2e/recordings/released/1.3.0.items.txt', import.meta.url),
  'utf8',
)
  .trim()
  .split(/\r?\n/)
  .map((line) => {
    const [chapter, phase, key = '', ...parts] = line.split(' ');
    const [kind, id = ''] = key.split('/');
    return { place: `${chapter} ${phase} ${key}`, chapter, phase, key, kind, id, parts };
  });

function progressIn(items: typeof RELEASED) {
  return v.parse(PROGRESS_FILE, {
    seen: items.filter(({ kind }) => kind !== 'lesson').map(({ key }) => key),
    done: items
      .filter(({ kind }) => kind === 'lesson')
      .flatMap(({ id, parts }) => parts.map((task) => `${id}.${task}`)),
  });
}

const graduate = progressIn(RELEASED.filter(({ phase }) => phase !== 'optional'));

/** The chapters that 1.3.0 and 1.4.0 had. */
const RELEASED_COURSE: Syllabus = {
  ...BUILT_IN_COURSE,
  chapters: BUILT_IN_COURSE.chapters.filter(({ id }) => RELEASED.some((one) => one.chapter === id)),
};

const rewritten: Syllabus = {
  ...RELEASED_COURSE,
  chapters: RELEASED_COURSE.chapters.map((chapter) => ({
    ...chapter,
    practice: [{ key: 'lesson/new', kind: 'lesson', id: 'new', title: 'New', tasks: ['new.one'] }],
    optional: [...chapter.practice, ...chapter.optional],
  })),
};

const COURSES = [
  ['today', RELEASED_COURSE],
  ['after new lessons have made the old ones optional', rewritten],
] as const;

const placesIn = ({ chapters }: Syllabus): string[] =>
  chapters.flatMap((chapter) =>
    PHASES.flatMap((phase) => chapter[phase].map(({ key }) => `${chapter.id} ${phase} ${key}`)),
  );

it('continues with a new item of the chapter that a learner is in', () => {
  const place = { course: 'kubernetes', chapter: 'services', item: 'lesson/logs-and-debug' };
  expect(continueOf(BUILT_IN_COURSE, { ...graduate, place })).toMatchObject({
    item: { id: 'page-not-found' },
  });
});

it('asks a new learner for the writing lessons, even after the ones that they replaced', () => {
  const { done, seen } = graduate;
  const learner = mergeProgress(progressIn([]), { done, seen });
  const moved = mergeProgress(progressIn([]), learner);
  for (const progress of [learner, moved]) {
    expect(isChapterDone(BUILT_IN_COURSE.chapters[1]!, progress)).toBe(false);
    expect(continueOf(BUILT_IN_COURSE, progress)).toMatchObject({ item: { id: 'write-pod' } });
  }
});

it('keeps a graduate’s chapters after a new task, in the same browser or another', () => {
  const task = { done: ['new.one'] };
  const elsewhere = mergeProgress(progressIn([]), task);
  for (const progress of [
    mergeProgress(graduate, task),
    mergeProgress(graduate, elsewhere),
    mergeProgress(elsewhere, graduate),
  ])
    expect(continueOf(RELEASED_COURSE, progress)).toEqual({ kind: 'test' });
});

it('leaves a graduate of either edition only the chapter that was added', () => {
  const items = RELEASED_COURSE.chapters.flatMap(mainItems);
  const done = items.flatMap(({ tasks = [] }) => tasks);
  for (const progress of [graduate, { done, seen: items.map(({ key }) => key), edition: 2 }]) {
    const open = BUILT_IN_COURSE.chapters.filter((one) => !isChapterDone(one, progress));
    expect(open.map(({ id }) => id)).toEqual(['extending']);
    expect(continueOf(BUILT_IN_COURSE, progress)).toMatchObject({ chapter: { id: 'extending' } });
  }
});

it.each([1, 2] as const)(
  'adds that chapter to a course of edition %i only on request',
  (edition) => {
    const library = { items: BUILT_IN_ITEMS, chapters: BUILT_IN_COURSE.chapters };
    const placesWith = (ids: readonly string[]) =>
      placesIn(
        resolveCourse(
          { id: 'own', title: 'Own', edition, chapters: ids.map((use) => ({ use })) },
          library,
        ),
      );
    const kept = placesWith(RELEASED_COURSE.chapters.map(({ id }) => id));
    expect(kept.join()).not.toMatch(/extending|\/operator|write-controller|webhook|no-new-pods/);
    expect(kept).toContain('controllers optional lesson/custom-resources');
    expect(placesWith(['extending'])).toContain('extending practice lesson/write-controller');
  },
);

it('keeps every finished item finished', () => {
  const progress = progressIn(RELEASED);
  expect(RELEASED.filter(({ key }) => !isItemDone(BUILT_IN_ITEMS.get(key)!, progress))).toEqual([]);
});

it.each(COURSES)('keeps finished chapters finished, and no others, %s', (_, course) => {
  const openFor = (done: string[]) =>
    course.chapters.filter((one) => !isChapterDone(one, { ...graduate, done })).map(({ id }) => id);
  expect(openFor(graduate.done)).toEqual([]);
  expect(openFor(graduate.done.filter((task) => task !== 'dns.across'))).toEqual(['services']);
  expect(continueOf(course, graduate)).toEqual({ kind: 'test' });
});

it.each(COURSES)('gives a teacher’s course the items of its edition, %s', (_, course) => {
  const file = {
    id: 'own',
    title: 'Own',
    chapters: course.chapters.map(({ id }) => ({ use: id })),
  };
  const library = { items: BUILT_IN_ITEMS, chapters: course.chapters };
  const kept = placesIn(resolveCourse(file, library));
  // These have the steps that have left the chapters' own lectures.
  expect(kept.filter((place) => !place.includes('optional lecture/more-'))).toEqual(
    RELEASED.map(({ place }) => place),
  );
  expect(placesIn(resolveCourse({ ...file, edition: 2 }, library))).toEqual(placesIn(course));
});

it.each(COURSES)('shows a class its finished lessons under their titles, %s', (_, course) => {
  const columns = classTable([{ ...graduate, file: 'a.json' }], chapterOutlines(course, []));
  const titled = columns.filter(({ lesson, counts }) => lesson.title !== lesson.id && counts.done);
  expect(new Set(titled.map(({ key }) => key))).toEqual(new Set(graduate.done));
  expect(columns.filter(({ counts }) => counts.stuck)).toEqual([]);
});

const LECTURES = RELEASED.filter(({ kind }) => kind === 'lecture');

async function openedStep(lecture: string, step: string | number) {
  const found = (await findLecture({ search: `?lecture=${lecture}&step=${step}`, hash: '' }))!;
  if ('problems' in found) return found;
  return lectureOutline(found.value.entry.lecture)[found.value.place.step]!.step.id;
}

it.each(LECTURES)('opens each step of $id by its ID and by its number', async ({ id, parts }) => {
  expect(await Promise.all(parts.map((step) => openedStep(id, step)))).toEqual(parts);
  expect(await Promise.all(parts.map((_, index) => openedStep(id, index + 1)))).toEqual(parts);
});

it('opens a step that has left a chapter in its optional lecture, and a later one in place', async () => {
  const found = ['components', 'env'].map((step) =>
    findLecture({ search: `?lecture=chapter-pods&step=${step}`, hash: '' }),
  );
  expect(await Promise.all(found)).toMatchObject([
    { value: { entry: { name: 'more-pods' } } },
    { value: { entry: { name: 'chapter-pods' } } },
  ]);
});

it.each(LECTURES)('numbers the class on $chapter as before', async ({ chapter, parts }) => {
  const votes = RELEASED.filter((item) => item.chapter === chapter && item.phase === 'predict');
  const steps = [...parts, ...votes.map((_, index) => `vote-${index + 1}`), 'lab'];
  const name = `class:kubernetes:${chapter}`;
  expect(await findClass(name)).toMatchObject({ value: { numbered: steps } });
});

it.each([
  [16, 'headless'],
  [17, 'namespaces'],
  [24, 'lab'],
])('opens step %i of a class at %s, wherever that is now', async (number, id) => {
  expect(await openedStep('class:kubernetes:services', number)).toBe(id);
});
