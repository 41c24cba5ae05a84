import { describe, expect, it } from 'vitest';
import type { CourseFile } from '../course/CourseFile.ts';
import { resolveCourse } from '../course/resolveCourse.ts';
import type { CourseItem } from '../course/Syllabus.ts';
import { lectureOutline } from '../lecture/outline.ts';
import { readLecture } from '../lecture/readLecture.ts';
import { chapterOutlines, followsChapters } from './chapterOutlines.ts';
import type { ClassPlan } from './classLecture.ts';
import { classLecture } from './classLecture.ts';
import { countGuesses } from './countGuesses.ts';
import {
  addChapter,
  addItems,
  addOwnItems,
  changeChapter,
  missingNeeds,
  moveChapter,
  moveItem,
  removeChapter,
  removeItem,
} from './courseEdits.ts';
import { sharedCourse } from './sharedCourse.ts';

const lesson = (id: string): CourseItem => ({
  key: `lesson/${id}`,
  kind: 'lesson',
  id,
  title: id,
  tasks: [`${id}.1`],
});
const items = new Map([
  ...['x', 'y', 'z'].map((id) => [`lesson/${id}`, lesson(id)] as const),
  ['lab.yaml', { ...lesson('lab'), file: 'lab.yaml' }],
]);
const BUILT_IN = resolveCourse(
  {
    id: 'all',
    title: 'All',
    chapters: [
      { id: 'a', practice: ['lesson/x', 'lesson/y'], optional: ['lesson/z'] },
      { id: 'b', needs: ['a'], fix: ['lesson/x'] },
      { id: 'c' },
    ],
  },
  { items, chapters: [] },
);
const COPY: CourseFile = {
  id: 'mine',
  title: 'Mine',
  chapters: [{ use: 'a', part: 'One' }, { use: 'b' }, { use: 'c', part: 'Two' }],
};
const chaptersOf = (file: CourseFile) => resolveCourse(file, { ...BUILT_IN, items }).chapters;
const practiceOf = (file: CourseFile) =>
  ({ chapter: chaptersOf(file)[0]!, phase: 'practice' }) as const;
const railOf = ({ chapters }: CourseFile) =>
  chapters.flatMap(({ part, id, use }) => [part ?? [], id ?? use]).flat();

const lectureWith = (manifest: string): string => `id: talk
title: Talk
chapters:
  - title: Talk
    steps:
      - { id: start, kind: title, text: Hello, notes: For me, ask: Also for me }
      - { id: lab, kind: file, text: web, file: web, do: [apply: web], until: { run: date, equals: 1.30 } }
files: { web: '${manifest}' }
`;

describe('editing a course', () => {
  it('keeps the headings of parts when chapters move or go', () => {
    expect(railOf(moveChapter(COPY, 0, 2))).toEqual(['One', 'b', 'Two', 'c', 'a']);
    expect(railOf(moveChapter(COPY, 1, 0))).toEqual(['One', 'b', 'a', 'Two', 'c']);
    expect(railOf(removeChapter(COPY, 0))).toEqual(['One', 'b', 'Two', 'c']);
  });

  it('gives a new chapter an unused ID', () => {
    expect(railOf(addChapter(COPY, { id: 'a', title: 'Again' })).at(-1)).toBe('a-2');
  });

  it('writes only the lists that change, with each item once', () => {
    const list = practiceOf(COPY);
    expect(moveItem(COPY, list, 0, 1).chapters[0]).toEqual({
      ...COPY.chapters[0],
      practice: ['lesson/y', 'lesson/x'],
    });
    expect(addItems(COPY, list, ['lesson/x', 'lesson/z']).chapters[0]!.practice).toHaveLength(3);
  });

  it('keeps an own file as long as a list has it', () => {
    const file = addOwnItems(COPY, practiceOf(COPY), [{ id: 'lab', source: 'first' }]);
    const list = practiceOf(file);
    const moved = moveItem(file, list, 2, 'fix');
    expect([moved.chapters[0]!.fix, moved.files]).toEqual([['lab.yaml'], { 'lab.yaml': 'first' }]);
    const more = [
      { id: 'lab', source: 'edited', name: 'lab.yaml' },
      { id: 'lab', source: 'other' },
    ];
    expect(addOwnItems(file, list, more).files).toEqual({
      'lab.yaml': 'edited',
      'lab-2.yaml': 'other',
    });
    expect(removeItem(file, list, 2).files).toEqual({});
  });

  it('finds a prerequisite that is unticked or comes later', () => {
    const versions = [COPY, changeChapter(COPY, 'a', { hidden: true }), moveChapter(COPY, 0, 1)];
    expect(versions.map((file) => missingNeeds(chaptersOf(file), BUILT_IN.chapters[1]!))).toEqual([
      [],
      ['a'],
      ['a'],
    ]);
  });

  it('shares neither notes nor unticked chapters', () => {
    const file = addOwnItems(COPY, practiceOf(COPY), [{ id: 'talk', source: lectureWith('a: 1') }]);
    const shared = sharedCourse(file, ['talk.yaml']).files!['talk.yaml']!;
    expect(readLecture(shared)).toEqual(
      readLecture(lectureWith('a: 1').replace(/, notes.*me/, '')),
    );
    expect(sharedCourse(file, [])).toEqual(file);
    const rest = sharedCourse(changeChapter(file, 'a', { hidden: true }), []);
    expect([railOf(rest), rest.files]).toEqual([['One', 'b', 'Two', 'c'], {}]);
  });
});

function played(lectures: ClassPlan['lectures']) {
  const read = readLecture(
    classLecture({
      id: 'a',
      title: 'A',
      lectures,
      votes: [{ id: 'deploy', title: 'Why?', predict: true }],
      labs: Array.from({ length: 8 }, (_, i) => `Lab ${i}`),
      link: '?lesson=x',
      headings: { votes: 'Predict', lab: 'Try it', more: 'More' },
    }),
  );
  if ('problems' in read) throw new Error(JSON.stringify(read.problems));
  return { steps: lectureOutline(read.value).map(({ step }) => step), files: read.value.files };
}

describe('the slides of a chapter', () => {
  it('begin with a title if it has no lecture', () => {
    expect(played([]).steps).toMatchObject([
      { kind: 'title' },
      { experiment: 'deploy', predict: true },
      { link: '?lesson=x' },
    ]);
  });

  it('join lectures that use the same names', () => {
    const { steps, files } = played([lectureWith('a: 1'), lectureWith('a: 2')]);
    expect(steps.map(({ id }) => id).join(' ')).toBe('start lab start-2 lab-2 vote-1 lab-3');
    expect(steps[3]).toMatchObject({
      text: 'web',
      file: 'web-2',
      do: [{ apply: 'web-2' }],
      until: { equals: '1.30' },
    });
    expect(files).toEqual({ web: 'a: 1', 'web-2': 'a: 2' });
  });
});

describe('a class that learns by chapters', () => {
  it('has its most common wrong guess first, and no verdict without a result', () => {
    const students = ['none', 'none', 'same'].map((chosen) => ({
      guesses: { 'lesson/x.1': { chosen }, 'experiment/deploy': { chosen, result: 'same' } },
    }));
    expect(countGuesses(students)).toMatchObject([
      {
        item: 'experiment/deploy',
        wrong: 2,
        result: 'same',
        votes: new Map([
          ['none', 2],
          ['same', 1],
        ]),
      },
      { item: 'lesson/x', wrong: 0, result: undefined },
    ]);
  });

  it("judges a guess that was left before its result by the class's result", () => {
    const guesses = [{ chosen: 'none' }, { chosen: 'same', result: 'same' }];
    const students = guesses.map((guess) => ({ guesses: { 'experiment/deploy': guess } }));
    expect(countGuesses(students)).toMatchObject([{ wrong: 1 }]);
  });

  it('has each lesson once, and optional ones apart', () => {
    const former = {
      id: 'former',
      title: 'Former',
      lessons: ['y', 'w'].map((id) => ({ id, title: id, tasks: [`${id}.1`] })),
    };
    const listed = chapterOutlines(BUILT_IN, [former]).map(({ lessons }) =>
      lessons.map(({ id }) => id).join(''),
    );
    expect(listed).toEqual(['xy', 'z', '', '', 'w']);
  });

  it('is not assumed for the files of earlier releases', () => {
    const earlier = { name: '', done: ['x.1'], helped: [], exams: [], seen: [], guesses: {} };
    expect(followsChapters([earlier])).toBe(false);
    expect(followsChapters([earlier, { ...earlier, seen: ['lecture/a'] }])).toBe(true);
  });
});
