import { describe, expect, it } from 'vitest';
import type { Outline } from '../Progress.ts';
import { readProgress, writeProgress } from '../Progress.ts';
import { classTable, hardestTasks, TASKS_MAX } from './classTable.ts';
import type { Student } from './Student.ts';
import { studentName, withStudents } from './Student.ts';
import { writeCsv } from './writeCsv.ts';

const lesson = (id: string, ...tasks: string[]) => ({ id, title: id.toUpperCase(), tasks });
const BASICS: Outline = {
  id: 'basics',
  title: 'Basics',
  lessons: [lesson('a', 'a.1', 'a.2'), lesson('b', 'b.1'), lesson('c', 'c.1')],
};
const OTHER: Outline = { id: 'other', title: 'Other', lessons: [lesson('z', 'z.1')] };
const OWN: Outline = {
  id: 'own:week',
  title: { ko: '1주' },
  lessons: [lesson('x', 'week/x.1', 'week/x.2')],
};

function student(name: string, done: string[], more: Partial<Student> = {}): Student {
  return { name, file: `${name}.json`, done, helped: [], exams: [], courses: [], ...more };
}

describe('the table of a class', () => {
  const columns = classTable(
    [
      student('A', ['a.1', 'a.2', 'b.1'], { helped: ['a.2'] }),
      student('B', ['a.1']),
      student('C', ['a.1', 'a.2']),
      student('D', []),
    ],
    [OTHER, BASICS],
  );

  it('has the tasks of begun courses; nobody is stuck in a lesson that nobody has begun', () => {
    expect(columns.map((c) => [c.key, ...c.states].join(' '))).toEqual([
      'a.1 done done done open',
      'a.2 helped stuck done open',
      'b.1 done open stuck open',
      'c.1 open open open open',
    ]);
  });

  it('names the tasks with most trouble first', () => {
    expect(hardestTasks(columns).map((c) => c.key)).toEqual(['a.2', 'b.1']);
  });

  it("has a teacher's own course from the files alone, with the tasks that nobody did", () => {
    const text = writeProgress({ name: 'A', done: ['week/x.1'], helped: [], exams: [] }, [
      OWN,
      OTHER,
    ]);
    const read = readProgress(text);
    if ('problems' in read) throw new Error(JSON.stringify(read.problems));
    expect(read.value.courses).toEqual([OWN]);
    const both = ['1', '2'].map((file) => ({ ...read.value, file }));
    expect(classTable(both, [BASICS]).map((c) => [c.lesson.title, c.n, c.counts.stuck])).toEqual([
      ['X', 1, 0],
      ['X', 2, 2],
    ]);
  });

  it('has such a course by its ids if the files are of the first release', () => {
    const old = [student('A', ['week/x.2']), student('B', ['week/x.1', 'week/x.2'])];
    expect(classTable(old, []).map((c) => [c.course.title, c.lesson.title, c.key])).toEqual([
      ['week', 'x', 'week/x.1'],
      ['week', 'x', 'week/x.2'],
    ]);
  });

  it('ends after its limit', () => {
    const keys = Array.from({ length: 20_000 }, (_, i) => `l${i}.t`);
    expect(classTable([student('A', keys)], [])).toHaveLength(TASKS_MAX + 1);
  });
});

describe('the students of a class', () => {
  it('are sorted, and a later file replaces the earlier one', () => {
    const first = withStudents([], [student('나', ['a.1']), student('가', [])]);
    const later = withStudents(first, [student('나', ['a.1', 'a.2'])]);
    expect(later.map((s) => [s.name, s.done.length])).toEqual([
      ['가', 0],
      ['나', 2],
    ]);
  });

  it('stay apart when they share a name, or have none', () => {
    const unnamed = (done: string[]) => student('', done, { file: 'progress.json' });
    const known = [student('Kim', ['a.1']), unnamed(['a.1'])];
    const added = [student('Kim', ['a.1'], { file: 'Kim (1).json' }), unnamed(['a.1', 'a.2'])];
    expect(withStudents(known, added).map(studentName)).toEqual([
      'Kim',
      'Kim',
      'progress.json',
      'progress.json',
    ]);
  });
});

describe('a CSV file', () => {
  it('has a byte order mark, CRLF and quotes', () => {
    expect(writeCsv([['김민수', 'Lee, "J"', 3], ['a\nb']])).toBe(
      '\uFEFF김민수,"Lee, ""J""",3\r\n"a\nb"\r\n',
    );
  });

  it.each(['=1+1', '+82', '-x', '@SUM(A1)', ' =1', '＝1', '007', '1-2', '1E5', 'Mar 1', 'TRUE'])(
    'keeps %s as text',
    (name) => expect(writeCsv([[name]])).toBe(`\uFEFF'${name}\r\n`),
  );

  it.each(['2024001 김민수', 'May', 'student 7', "O'Neil"])('leaves %s as it is', (name) =>
    expect(writeCsv([[name]])).toBe(`\uFEFF${name}\r\n`),
  );
});
