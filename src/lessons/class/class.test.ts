import { describe, expect, it } from 'vitest';
import type { Outline } from '../Progress.ts';
import { readProgress } from '../readProgress.ts';
import { writeProgress } from '../Progress.ts';
import { classTable, hardestTasks, TASKS_MAX } from './classTable.ts';
import type { Added, Student } from './Student.ts';
import { repeatedNames, studentName, withStudents } from './Student.ts';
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
  return {
    name,
    file: `${name}.json`,
    done,
    helped: [],
    exams: [],
    seen: [],
    guesses: {},
    courses: [],
    ...more,
  };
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
    const text = writeProgress(
      { name: 'A', done: ['week/x.1'], helped: [], exams: [], seen: [], guesses: {} },
      [OWN, OTHER],
    );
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
  const rows = ({ students }: Added) => students.map((s) => `${studentName(s)} ${s.done.length}`);

  it('are sorted, and of the files with one id and name the latest stays, in any order', () => {
    const [early, late] = [['a.1'], ['a.1', 'a.2']].map((done, i) =>
      student('나', done, { id: 'x', file: `나 (${i}).json` }),
    );
    const other = student('가', [], { id: 'y' });
    for (const added of [
      withStudents([early!, other], [late!]),
      withStudents([late!, other], [early!]),
      withStudents([], [late!, other, early!]),
    ])
      expect([rows(added), added.updated, added.replaced]).toEqual([['가 0', '나 2'], 1, []]);
  });

  it('stay apart when only the id or only the name is equal', () => {
    const kim = student('Kim', ['a.1'], { id: 'x' });
    const others = [{ id: 'y' }, { id: undefined }, { name: 'Lee' }].map((o) => ({ ...kim, ...o }));
    const { students } = withStudents([kim], others);
    expect(students.map(studentName)).toEqual(['Kim', 'Kim', 'Kim', 'Lee']);
    expect(repeatedNames(students)).toEqual(['Kim']);
  });

  it('lose at most one row to a file without an id, and that row is returned', () => {
    const twins = [student('Kim', ['a.1']), student('Kim', ['a.1'])];
    expect(withStudents([], twins).students).toHaveLength(2);
    const added = withStudents(twins, [student('Kim', ['a.1', 'a.2'])]);
    expect([rows(added), added.replaced]).toEqual([['Kim 2', 'Kim 1'], [twins[0]]]);
    const renamed = student('Kim', ['a.1'], { file: 'Kim (1).json' });
    expect(withStudents(twins, [renamed, student('Kim', ['b.1'])]).replaced).toEqual([]);
  });

  it('without id and name are distinguished only by their subfolders', () => {
    const unnamed = (file: string) => student('', ['a.1'], { file });
    const three = [1, 2, 3].map(() => unnamed('progress.json'));
    expect(withStudents(three, [unnamed('progress.json')]).students).toHaveLength(4);
    const folder = () => ['c/a/p.json', 'c/b/p.json'].map(unnamed);
    expect(withStudents(folder(), folder()).replaced).toHaveLength(2);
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
