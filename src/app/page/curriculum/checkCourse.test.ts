import { expect, it } from 'vitest';
import MANUAL from '../../../docs/writing-courses.md?raw';
import { isCourse } from '../../../course/lessons/course/isCourse.ts';
import { filesBeside } from '../../../course/lessons/course/readCourseFile.ts';
import type { Folder } from '../../../course/lessons/readLesson.ts';
import BUILT_IN from '../../../course/scenarios/course.yaml?raw';
import EXPERIMENT from '../../../course/scenarios/experiments/ubuntu.yaml?raw';
import { checkCourse } from './checkCourse.ts';

const EXAMPLE = /```yaml\n(.*?)```/s.exec(MANUAL)![1]!;
const LESSON = 'id: a\ntitle: A\ntasks:\n  - { id: b, text: B, check: [{ get: pod/web }] }\n';
const LECTURE =
  'id: a\ntitle: A\nchapters:\n  - title: B\n    steps:\n      - { id: c, kind: title, text: C }\n';

const listing = (...names: string[]): string =>
  `id: week\ntitle: Week\nchapters:\n  - use: why\n    practice: [${names.join()}]\n`;

const embedding = (files: Folder): string =>
  `${listing(...Object.keys(files))}files:\n${Object.entries(files)
    .map(([name, text]) => `  ${name}: |\n${text.replace(/^(?=.)/gm, '    ')}`)
    .join('')}`;

function problemsIn(course: string, beside: Folder = {}): readonly string[] {
  const read = checkCourse({ 'course.yaml': course, ...beside });
  return 'value' in read
    ? []
    : read.problems.map(({ file, line, code }) => `${file}:${line} ${code}`);
}

it("reads the manual's example and the built-in course, also as Windows saves them", () => {
  for (const text of [EXAMPLE, BUILT_IN, `\uFEFF${EXAMPLE.replaceAll('\n', '\r\n')}`])
    expect([isCourse(text), problemsIn(text)]).toEqual([true, []]);
});

it('tells a course from its items', () => {
  expect(isCourse(embedding({ 'a.yaml': LECTURE }))).toBe(true);
  expect([LESSON, EXPERIMENT, LECTURE, LECTURE.replace('steps', 'stpes')].filter(isCourse)).toEqual(
    [],
  );
});

it('reads the same items from `files` and from the folder', () => {
  const files = { 'talk.yaml': LECTURE, 'try.yml': EXPERIMENT, '실습 1.yaml': LESSON };
  const index = listing(...Object.keys(files));
  const read = checkCourse({ 'course.yaml': index, ...files });
  expect('value' in read && [...read.value.items.values()].map(({ kind }) => kind)).toEqual([
    'lecture',
    'experiment',
    'lesson',
  ]);
  expect(checkCourse({ 'course.yaml': embedding(files) })).toEqual(read);
  expect([index, embedding(files)].map(filesBeside)).toEqual([Object.keys(files), []]);
});

it('reads a released list of lessons as one chapter in its order', () => {
  const folder = {
    'course.yaml': 'id: old\ntitle: Old\nlessons: [2.yaml, 1.yaml]',
    '1.yaml': LESSON,
    '2.yaml': LESSON.replace('id: a', 'id: z'),
  };
  expect(checkCourse(folder)).toMatchObject({
    value: { file: { chapters: [{ title: 'Old', practice: ['z.yaml', 'a.yaml'] }] } },
  });
});

it.each([
  ['use: why', 'use: wyh', '5 noChapter'],
  ['use: services', 'use: why', '6 twice'],
  ['lesson/dns', 'dns', '7 courseItem'],
  ['lesson/dns', '../lab.yaml', '7 courseItem'],
  ['    title: Sharing a cluster\n', '', '8 missing'],
  ['predict:', 'predicts:', '12 unknown'],
  ['[lab.yaml]', '[lap.yaml]', '13 notInCourse'],
  ['solution:', 'solutoin:', '23 unknown'],
])('names the line if %j becomes %j', (from, to, problem) => {
  expect(problemsIn(EXAMPLE.replace(from, to))).toEqual([`course.yaml:${problem}`]);
});

it('names the line of a mistake in a lecture, and refuses items that would share their progress', () => {
  const files = { 'a.yaml': LECTURE.replace('text: C', 'text: C, note: D') };
  expect(problemsIn(listing('a.yaml'), files)).toEqual(['a.yaml:6 unknown']);
  expect(problemsIn(embedding(files))).toEqual(['course.yaml:13 unknown']);
  expect(problemsIn(embedding({ 'a.yaml': LESSON, 'b.yaml': LESSON }))).toEqual([
    'course.yaml:5 twice',
  ]);
});

it('limits each file and the whole course', () => {
  const withLessons = (count: number, length: number): string =>
    embedding(
      Object.fromEntries(
        Array.from({ length: count }, (_, n) => [
          `${n}.yaml`,
          `${LESSON.replace('id: a', `id: a${n}`)}#${'x'.repeat(length)}\n`,
        ]),
      ),
    );
  expect(problemsIn(withLessons(10, 190_000))).toEqual([]);
  expect(problemsIn(withLessons(11, 190_000))).toEqual(['course.yaml:1 courseTooLarge']);
  expect(problemsIn(withLessons(1, 200_000))).toEqual(['course.yaml:8 tooLarge']);
  expect(problemsIn(listing() + 'a: 1\n'.repeat(50_000))).toEqual(['course.yaml:1 tooLarge']);
  expect(problemsIn(`${listing()}    hidden: true`)).toEqual(['course.yaml:3 allHidden']);
});
