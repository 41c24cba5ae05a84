import { describe, expect, it } from 'vitest';
import type { Outline } from '../Progress.ts';
import { readProgress } from '../readProgress.ts';
import { writeProgress } from '../Progress.ts';
import { classTable, hardestTasks, TASKS_MAX } from './classTable.ts';
import type { Added, Student } from './Student.ts';
import { repeatedNames, studentName, withFiles } from './Student.ts';
import { classRows } from './classRows.ts';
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
  const rows = ({ files }: Pick<Added, 'files'>) =>
    classRows(files, []).map((s) => `${studentName(s)} ${s.done.length}`);

  it('are sorted, and each has the work of all their files, in any order', () => {
    const guessed = (chosen: string) => ({ vote: { chosen, result: 'a' } });
    const files = [
      student('나', ['a.1'], { id: 'x', guesses: guessed('a') }),
      student('가', [], { id: 'y' }),
      student('나 ', ['a.2'], { id: 'z', guesses: guessed('b') }),
      student('나', [], { id: 'z', otherIds: ['x'] }),
    ];
    expect(rows({ files })).toEqual(['가 0', '나 2']);
    expect(classRows(files, [])[1]!.guesses).toEqual(guessed('b'));
    expect(classRows(files.toReversed(), [])).toEqual(classRows(files, []));
  });

  it('have one row if they only completed their name', () => {
    const named = (...names: string[]) =>
      rows({ files: names.map((name) => student(name, [], { id: 'x' })) });
    expect(named('', 'Mina Kim 2024', 'Mina Kim')).toEqual(['Mina Kim 2024 0']);
    expect(named('', 'Mina Kim', 'Jun Kim')).toHaveLength(3);
    expect(named('Kim Min', 'Kim Min Ji', 'Kim Ji Min')).toHaveLength(3);
  });

  it('stay apart when only the id or only the name is equal', () => {
    const kim = student('Kim', ['a.1'], { id: 'x' });
    const others = [{ id: 'y' }, { id: undefined }, { name: 'Lee' }].map((o) => ({ ...kim, ...o }));
    const students = classRows([kim, ...others], []);
    expect(students.map(studentName)).toEqual(['Kim', 'Kim', 'Kim', 'Lee']);
    expect(repeatedNames(students)).toEqual(['Kim']);
    expect(classRows([kim, ...others], [], true).map(studentName)).toEqual(['Kim', 'Lee']);
  });

  it('lose at most one row to a file without an id, and that row is returned', () => {
    const twins = [student('Kim', ['a.1']), student('Kim', ['a.1'])];
    expect(withFiles([], twins).files).toHaveLength(2);
    const added = withFiles(twins, [student('Kim', ['a.1', 'a.2'])]);
    expect([rows(added), added.replaced]).toEqual([['Kim 2', 'Kim 1'], [twins[0]]]);
    const renamed = student('Kim', ['a.1'], { file: 'Kim (1).json' });
    expect(withFiles(twins, [renamed, student('Kim', ['b.1'])]).replaced).toEqual([]);
  });

  it('without id and name are distinguished only by their subfolders', () => {
    const unnamed = (file: string) => student('', ['a.1'], { file });
    const three = [1, 2, 3].map(() => unnamed('progress.json'));
    expect(withFiles(three, [unnamed('progress.json')]).files).toHaveLength(4);
    const folder = () => ['c/a/p.json', 'c/b/p.json'].map(unnamed);
    expect(withFiles(folder(), folder()).replaced).toHaveLength(2);
  });
});

describe('a hand-in under a numbered copy of a course', () => {
  const known = [{ id: 'week', key: 'week', outline: OWN, items: ['x'] }];
  const copy = (change: Partial<Outline> = {}) =>
    student('A', ['week-2/x.1'], {
      guesses: { 'lesson/week-2/x.1': { chosen: 'a' } },
      courses: [{ ...OWN, id: 'own:week-2', lessons: [lesson('x', 'week-2/x.1')], ...change }],
    });
  const table = (files: Student[], courses = known) =>
    classTable(
      classRows(files, courses),
      courses.map(({ outline }) => outline),
    ).map((c) => [c.key, ...c.states].join(' '));

  it("counts for the teacher's course, also if that has grown or is not in this browser", () => {
    expect(table([copy()])).toEqual(['week/x.1 done', 'week/x.2 stuck']);
    expect(Object.keys(classRows([copy()], known)[0]!.guesses)).toEqual(['lesson/week/x.1']);
    const classmate = student('B', ['week/x.2'], { courses: [OWN] });
    expect(table([copy(), classmate], [])).toEqual(['week/x.1 done open', 'week/x.2 open done']);
  });

  it('stays apart if it has other tasks, or is another course of the teacher', () => {
    const lessons = [lesson('x', 'week-2/x.1', 'week-2/x.other')];
    expect(table([copy({ lessons })])[0]).toBe('week-2/x.1 done');
    const second = copy({ title: 'Week 2' });
    const both = [
      ...known,
      { id: 'week-2', key: 'week-2', outline: second.courses[0]!, items: ['x'] },
    ];
    expect(table([second], both)).toEqual(['week-2/x.1 done']);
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
