import { expect, it, onTestFinished, vi } from 'vitest';
import { Prng } from '../../../engine/sim/Prng.ts';
import { classRows } from '../../../course/lessons/class/classRows.ts';
import { classTable } from '../../../course/lessons/class/classTable.ts';
import type { CourseFile } from '../../../course/lessons/course/CourseFile.ts';
import { haveDifferentNames } from '../../../course/lessons/Progress.ts';
import { readCourse } from '../../../course/lessons/readLesson.ts';
import { stubBrowserStorage } from '../../../tooling/testing/stubBrowserStorage.ts';
import { sweep } from '../../../tooling/testing/sweep.ts';
import type { TextFile } from './openFiles.ts';

const page = vi.hoisted(() => ({
  isBlock: false,
  loadDocumentKinds: async () => ({}),
  downloads: [] as TextFile[],
}));
vi.mock('../../base/session/handedIn.ts', () => ({ handedIn: () => page }));
vi.mock('../../base/screen/navigate.ts', () => ({ navigate: vi.fn() }));
vi.mock('../../base/kit/download.ts', () => ({
  download: (name: string, text: string) => page.downloads.push([name, text]),
}));

/** Returns a function that switches to a new browser and returns its modules. */
async function newComputer() {
  vi.resetModules();
  stubBrowserStorage();
  const own = { window, indexedDB };
  const code = {
    ...(await import('../../base/documents/copyStore.ts')),
    ...(await import('../../base/documents/documents.ts')),
    ...(await import('../../base/documents/importDocuments.ts')),
    ...(await import('../../panels/keep/backup/makeBackup.ts')),
    ...(await import('../../panels/keep/backup/restoreBackup.ts')),
    ...(await import('../curriculum/catalogue.ts')),
    ...(await import('../curriculum/courseFiles.ts')),
    ...(await import('../curriculum/coursePage.ts')),
    ...(await import('../curriculum/courses.ts')),
    ...(await import('../curriculum/importProgress.ts')),
    ...(await import('../curriculum/progress.ts')),
    ...(await import('../curriculum/progressFile.ts')),
    ...(await import('../lectures/class/courseLink.ts')),
    ...(await import('../lessons/project/savedProject.ts')),
    ...(await import('./class/classStore.ts')),
    ...(await import('./documentKinds.ts')),
    ...(await import('./openFiles.ts')),
  };
  await code.loadCourses();
  const drop = async (...files: TextFile[]): Promise<void> => {
    code.openFiles(files);
    await code.loadCourses();
    expect(code.useFileProblems.getState()).toEqual([]);
  };
  const actions = {
    drop,
    /** Returns the notice that a course causes, or the answer that its question advises. */
    async open(text: string) {
      code.dismissCopies();
      await drop(['course.yaml', text]);
      const [question] = code.useCourseQuestions.getState();
      return question ? `asks: ${question.advised}` : code.useCopies.getState().notice?.is;
    },
    share(file: CourseFile, id = 'own:cloud'): string {
      expect(code.saveCourse(file, id)).toHaveProperty('value');
      return code.sharedSource(code.currentCourse());
    },
    titles: () => code.documentsOf('course').map(({ key, name }) => `${key}: ${name}`),
  };
  return () => {
    for (const [name, value] of Object.entries(own)) vi.stubGlobal(name, value);
    page.loadDocumentKinds = async () => code.DOCUMENT_ACTIONS;
    return { ...code, ...actions };
  };
}

type Browser = ReturnType<Awaited<ReturnType<typeof newComputer>>>;

/** Each week corrects the wording, and adds a lesson. */
function courseOf(week: number, name = 'lab'): CourseFile {
  const files = Array.from({ length: week }, (_, index) => {
    const tasks = ['a', 'b', 'c'].map((id) => ({
      id,
      text: `W${week}`,
      check: [{ get: 'pod/a' }],
    }));
    const text = `id: ${name}${index}\ntitle: Lab\ntasks: ${JSON.stringify(tasks)}\n`;
    return [`${name}${index}.yaml`, text] as const;
  });
  const practice = files.map(([file]) => file);
  const chapters = [
    { id: 'labs', title: 'Labs', practice },
    { use: 'pods', hidden: true },
  ];
  return { id: 'cloud', title: `Week ${week}`, chapters, files: Object.fromEntries(files) };
}

/** Returns a course as release 1.3.0 shared it. */
const withoutRevision = (text: string): string => text.replace(/^#.*\n/, '');

/** What the test knows of a progress: `TASK done`, `TASK helped` and `TASK guessed OPTION`. */
interface Facts {
  readonly name: string;
  readonly facts: ReadonlySet<string>;
}

interface HandIn extends Facts {
  readonly file: TextFile;
}

/** Lets a student import one of their files, or start over. Returns what the browser must have then. */
async function sitDown(browser: Browser, before: Facts, name: string, brought: HandIn | undefined) {
  if (!brought) {
    browser.trashProgress();
    browser.setProgress({ name });
    return { name, facts: new Set<string>() };
  }
  await browser.drop(brought.file);
  const imported = browser.useImported.getState()!;
  const isOther = haveDifferentNames(browser.useProgress.getState(), imported);
  (isOther ? browser.switchLearner : browser.addImportedProgress)(imported);
  return {
    name,
    facts: new Set([...(before.name === name ? before.facts : []), ...brought.facts]),
  };
}

/** Solves or guesses at a task of the current course, and returns that fact. */
function work(browser: Browser, name: string, prng: Prng): string {
  const keys = browser.currentCourse().chapters[0]!.practice.flatMap(({ tasks = [] }) => tasks);
  const key = keys[prng.int(keys.length)]!;
  const how = ['done', 'helped', `guessed ${name}`][prng.int(3)]!;
  if (how.startsWith('guessed')) browser.recordFirstGuess(`lesson/${key}`, name, 'right');
  else browser.addProgress({ done: [key], helped: how === 'helped' ? [key] : [] });
  return `cloud/${key.split('/')[1]} ${how}`;
}

async function shownInClass(teacher: Browser, files: readonly TextFile[]) {
  teacher.setClass();
  teacher.turnToPage('class');
  for (const file of files) await teacher.drop(file);
  const courses = teacher.knownCourses();
  const rows = classRows(teacher.useClass.getState().files, courses);
  const columns = classTable(
    rows,
    courses.map(({ outline }) => outline),
  );
  return rows.map(({ name, guesses }, row) => {
    const tasks = columns.map(({ key, states }) => `${key} ${states[row]}`);
    const votes = Object.entries(guesses).map(
      ([key, { chosen }]) => `${key.replace('lesson/', '')} guessed ${chosen}`,
    );
    return [name, ...[...tasks.filter((task) => !/open|stuck/.test(task)), ...votes].sort()];
  });
}

const NAMES = ['Ann', 'Ben', 'Cho'];
const SEEDS = Array.from({ length: sweep(40, 4) }, (_, seed) => seed + 1);

it.each(SEEDS)('Class shows exactly what each student handed in: semester %i', async (seed) => {
  const prng = new Prng(seed);
  const [teacher, ...computers] = [await newComputer(), await newComputer(), await newComputer()];
  const links = [teacher().share(courseOf(1))];
  // On one computer, another teacher's course has taken the ID.
  computers[1]().share(courseOf(1, 'other'));
  for (const computer of computers) {
    await computer().open(links[0]!);
    await computer().answerAboutCourse('both');
  }
  const seats = computers.map((computer) => ({
    computer,
    week: 1,
    user: { name: '', facts: new Set() } as Facts,
  }));
  const handIns: HandIn[] = [];
  for (let day = 0; day < 30; day++) {
    if (prng.chance(1, 5)) links.push(teacher().share(courseOf(links.length + 1)));
    const [seat, name, week] = [seats[prng.int(2)]!, NAMES[prng.int(3)]!, prng.int(links.length)];
    expect(await teacher().open(links[week]!)).toBe('ownCourse');
    const browser = seat.computer();
    await browser.open(links[week]!);
    seat.week = Math.max(seat.week, week + 1);
    expect(browser.currentCourse().title).toBe(`Week ${seat.week}`);
    const own = handIns.filter((one) => one.name === name);
    const brought = own.length > 0 ? own[prng.int(own.length)] : undefined;
    const user = await sitDown(browser, seat.user, name, brought);
    if (brought && prng.chance(1, 5)) {
      browser.useCopies.getState().notice!.undo!();
      if (!handIns.some((one) => one.name === seat.user.name)) continue;
    } else seat.user = user;
    const made = [0, 1].map(() => work(browser, seat.user.name, prng));
    seat.user = { ...seat.user, facts: new Set([...seat.user.facts, ...made]) };
    if (brought && prng.chance(1, 3)) continue;
    browser.exportProgress();
    handIns.push({ ...seat.user, file: page.downloads.pop()! });
  }
  const expected = NAMES.map((name) => {
    const all = new Set(handIns.flatMap((one) => (one.name === name ? [...one.facts] : [])));
    for (const fact of all) if (fact.endsWith('done')) all.delete(fact.replace('done', 'helped'));
    return [name, ...[...all].sort()];
  });
  for (let order = 0; order < 3; order++) {
    const files: TextFile[] = [];
    for (const { file } of handIns) files.splice(prng.int(files.length + 1), 0, file);
    expect(await shownInClass(teacher(), files)).toEqual(expected);
  }
  expect(teacher().titles()).toEqual([`cloud: Week ${links.length}`]);
});

const SHOP = ['pod', 'deployment', 'service', 'config'];

/** What a student wrote in a lesson. It is also the text of the file, and a task in their progress. */
interface Writing {
  readonly student: string;
  readonly lesson: string;
  readonly day: number;
}

/** A backup, or a computer: the files that have reached it, and the tasks in its current progress. */
interface Carried {
  readonly writings: readonly Writing[];
  readonly done: readonly string[];
}

const textOf = ({ student, lesson, day }: Writing): string => `${student}.${lesson}-${day}`;
const doneIn = (browser: Browser): readonly string[] => browser.useProgress.getState().done;

async function computerWithShop() {
  const computer = await newComputer();
  const tasks = [{ id: 'a', text: 'a', check: [{ get: 'pods' }] }];
  const lessons = SHOP.map((id, n) => [
    n,
    JSON.stringify({ id, title: id, project: 'shop', tasks }),
  ]);
  const read = readCourse(Object.fromEntries(lessons));
  if ('problems' in read) throw new Error(JSON.stringify(read));
  computer().listBuiltInCourses([{ ...read.value, id: 'shop' }]);
  return { computer, student: '', writings: [] as Writing[] };
}

/** Restores the student's last progress from the trash, if it has one. */
async function restoreFromTrash(browser: Browser, student: string): Promise<boolean> {
  const entry = (await browser.listTrash()).find(
    ({ kind, files }) => kind === 'progress' && files[0]!.content.includes(`"${student}.`),
  );
  if (!entry) return false;
  await browser.DOCUMENT_ACTIONS.progress!.putBack!(entry);
  await browser.eraseFromTrash([entry.id]);
  return true;
}

/** Restores a backup. Only a progress that has grown from the same one is merged without an answer. */
async function bring(browser: Browser, file: Blob, { done }: Carried, answer?: 'merge' | 'switch') {
  const before = doneIn(browser);
  browser.dismissCopies();
  await browser.restoreBackup(file);
  const isRelated = done.some((task) => before.includes(task));
  if (!isRelated && before.length > 0) expect(doneIn(browser), 'merged unasked').toEqual(before);
  if (!isRelated && answer) browser.useCopies.getState().notice?.choices?.[answer]?.();
  if (answer) expect(doneIn(browser)).toEqual(expect.arrayContaining([...done]));
}

/** Checks that each lesson begins with the student's own files, and with none older than their progress knows. */
async function expectNewestFiles(browser: Browser, student: string, here: readonly Writing[]) {
  const own = here.filter((one) => one.student === student);
  const rank = (one?: Writing): number => (one ? SHOP.indexOf(one.lesson) * 100 + one.day : -1);
  for (const [index, id] of SHOP.entries()) {
    const stages = await browser.savedStages(browser.findLesson(id, 'shop')!, 0);
    const earlier = own.filter(({ lesson }) => SHOP.indexOf(lesson) < index);
    const known = earlier.filter((one) => doneIn(browser).includes(textOf(one)));
    const least = Math.max(-1, ...known.map(rank));
    const allowed = [undefined, ...earlier].filter((one) => rank(one) >= least);
    expect(
      allowed.map((one) => one && textOf(one)),
      `${student} begins ${id}`,
    ).toContain(stages?.[0]!['shop/web.yaml']);
  }
  expect(doneIn(browser).filter((task) => !task.startsWith(student))).toEqual([]);
}

const NAMINGS = {
  'own names': (student: string) => student,
  'no names': () => '',
  'the same name': () => 'Kim',
};

const SEMESTERS = SEEDS.slice(0, sweep(20, 2)).flatMap((seed) =>
  Object.entries(NAMINGS).map(([naming, nameOf]) => [naming, seed, nameOf] as const),
);

it.each(SEMESTERS)(
  "a lesson begins with the student's newest files, with %s: semester %i",
  async (_, seed, nameOf) => {
    vi.useFakeTimers({ toFake: ['Date'] });
    onTestFinished(() => void vi.useRealTimers());
    const prng = new Prng(seed);
    const lab = await computerWithShop();
    const homes = [await computerWithShop(), await computerWithShop()];
    const backups: (Carried & { student: string; file: Blob })[] = [];
    for (let day = 0; day < 24; day++) {
      vi.setSystemTime(Date.UTC(2027, 2, day + 1));
      const who = prng.int(2);
      const [student, seat] = [NAMES[who]!, prng.chance(1, 2) ? lab : homes[who]!];
      const browser = seat.computer();
      const restore = async (backup: (typeof backups)[number], answer?: 'merge' | 'switch') => {
        await bring(browser, backup.file, backup, answer);
        seat.writings = [...new Set([...seat.writings, ...backup.writings])];
      };
      const own = backups.filter((backup) => backup.student === student);
      const anyOwn = () => own[prng.chance(1, 2) ? own.length - 1 : prng.int(own.length)]!;
      if (seat.student !== student) {
        const way = prng.int(3);
        if (way === 0 && own.length > 0) await restore(anyOwn(), 'switch');
        else if (way === 2 || !(await restoreFromTrash(browser, student))) browser.switchLearner();
        seat.student = student;
      }
      for (let n = own.length > 0 ? prng.int(3) : 0; n > 0; n--) await restore(anyOwn(), 'merge');
      const foreign = backups.findLast((backup) => backup.student !== student);
      if (foreign && doneIn(browser).length > 0 && prng.chance(1, 5)) await restore(foreign);
      await expectNewestFiles(browser, student, seat.writings);

      const writing = { student, lesson: SHOP[prng.int(3)]!, day };
      const entry = browser.findLesson(writing.lesson, 'shop')!;
      const files = { 'shop/web.yaml': textOf(writing) };
      browser.saveProject(entry, files, browser.savedFiles(entry) ?? {});
      browser.addProgress({ done: [textOf(writing)] });
      browser.setProgress({ name: nameOf(student) });
      seat.writings = [...seat.writings, writing];
      await browser.storeDocuments();
      if (prng.chance(1, 4)) continue;
      const { backup: file } = await browser.makeBackup();
      backups.push({ student, file, writings: seat.writings, done: doneIn(browser) });
    }
    for (const { computer, writings } of [lab, ...homes]) {
      const browser = computer();
      const kept = JSON.stringify([doneIn(browser), await browser.listTrash()]);
      expect(writings.map(textOf).filter((task) => !kept.includes(task))).toEqual([]);
    }
  },
);

it('replaces only an unedited import without asking, and can undo that', async () => {
  const [teacher, student] = [await newComputer(), await newComputer()];
  const [first, second, third] = [1, 2, 3].map((week) => teacher().share(courseOf(week)));
  expect(await teacher().open(withoutRevision(third!))).toBeUndefined();
  expect(await teacher().open(third!.replace('Week 3', 'By hand'))).toBe('asks: both');
  await teacher().answerAboutCourse('mine');

  const browser = student();
  await browser.open(withoutRevision(first!));
  expect([await browser.open(second!), ...browser.titles()]).toEqual([
    'asks: replace',
    'cloud: Week 1',
  ]);
  await browser.answerAboutCourse('replace');
  expect(await browser.open(withoutRevision(first!))).toBe('asks: mine');
  await browser.answerAboutCourse('mine');
  expect(await browser.open(first!)).toBe('outdated');
  expect(await browser.open(`\uFEFF${third!.replaceAll('\n', '\r\n')}`)).toBe('updated');
  expect((await browser.listTrash()).map(({ name }) => name).sort()).toEqual(['Week 1', 'Week 2']);
  browser.useCopies.getState().notice!.undo!();
  expect(browser.titles()).toEqual(['cloud: Week 2']);

  const adapted = browser.share({ ...courseOf(2), title: 'Mine' });
  expect(await browser.open(third!)).toBe('asks: both');
  await browser.answerAboutCourse('both');
  expect(browser.titles()).toEqual(['cloud: Mine', 'cloud-2: Week 3']);
  expect(browser.sharedSource(browser.currentCourse())).toBe(third);
  expect(browser.share(courseOf(4), 'own:cloud-2')).toContain('\nid: cloud\n');
  expect(await teacher().open(adapted)).toBe('asks: both');
});

it("keeps a course's origin through an older tab's edit, a backup and the trash", async () => {
  const [teacher, laptop, student] = [
    await newComputer(),
    await newComputer(),
    await newComputer(),
  ];
  const first = teacher().share(courseOf(1));
  const stored = { ...teacher().findDocument('course', 'cloud')!, origin: undefined, later: 1 };
  teacher().setCurrent({ ...stored, at: stored.at + 1 });
  teacher().share(courseOf(2));
  expect(teacher().findDocument('course', 'cloud')).toHaveProperty('later');
  const { backup } = await teacher().makeBackup();
  await laptop().restoreBackup(backup);
  const third = laptop().share(courseOf(3));
  await student().open(first);
  expect(await student().open(third)).toBe('updated');
  laptop().restoreDocument((await laptop().listTrash()).find(({ name }) => name === 'Week 2')!);
  const restored = laptop().sharedSource(laptop().findCourse('own:cloud-2')!);
  expect([await student().open(restored), ...student().titles()]).toEqual([
    'updated',
    'cloud: Week 2',
  ]);
});

it("keeps a course's origin when the teacher replaces it with a handwritten file", async () => {
  const [teacher, student] = [await newComputer(), await newComputer()];
  const first = teacher().share(courseOf(1));
  await teacher().open(withoutRevision(first).replace('Week 1', 'By hand'));
  await teacher().useCourseQuestions.getState()[0]!.answer('replace');
  const second = teacher().sharedSource(teacher().currentCourse());
  await student().open(first);
  expect([await student().open(second), ...student().titles()]).toEqual([
    'updated',
    'cloud: By hand',
  ]);
});

it('replaces neither a course nor a learner with a backup', async () => {
  const [teacher, home, lab] = [await newComputer(), await newComputer(), await newComputer()];
  const links = [1, 2].map((week) => teacher().share(courseOf(week)));
  const backups = [];
  for (const [index, computer] of [home, lab].entries()) {
    await computer().open(links[index]!);
    computer().addProgress({ name: NAMES[index]!, done: [`cloud/lab${index}.a`] });
    backups.push((await computer().makeBackup()).backup);
  }
  await home().restoreBackup(backups[1]!);
  expect(home().titles()).toEqual(['cloud: Week 1', 'cloud-2: Week 2']);
  await home().open(links[1]!);
  expect(JSON.stringify(home().useCopies.getState())).toContain('cloud-2');
  await lab().restoreBackup(backups[0]!);
  expect(lab().titles()).toEqual(['cloud: Week 2']);
  expect(lab().useProgress.getState()).toMatchObject({ name: 'Ben', done: ['cloud/lab1.a'] });
  const trashed = (await lab().listTrash()).find(({ name }) => name === 'Ann')!;
  await lab().DOCUMENT_ACTIONS.progress!.putBack!(trashed);
  expect(lab().useProgress.getState()).toMatchObject({ name: 'Ann', done: ['cloud/lab0.a'] });
});

it('does not merge a restored progress with that of a student who has entered no name', async () => {
  const lab = (await newComputer())();
  lab.addProgress({ name: 'Ann', done: ['a.1'] });
  const trashed = lab.trashProgress()!;
  lab.addProgress({ done: ['b.1'] });
  await lab.DOCUMENT_ACTIONS.progress!.putBack!(trashed);
  expect(lab.useProgress.getState()).toMatchObject({ name: 'Ann', done: ['a.1'] });
  const unnamed = (await lab.listTrash()).find(({ name }) => name === '')!;
  await lab.DOCUMENT_ACTIONS.progress!.putBack!(unnamed);
  expect(lab.useProgress.getState()).toMatchObject({ name: '', done: ['b.1'] });
});

it('asks about a course that release 1.3 numbered, and advises against a shorter one', async () => {
  const [teacher, student] = [await newComputer(), await newComputer()];
  const [first, second] = [1, 2].map((week) => teacher().share(courseOf(week)));
  const numbered = (text: string) => withoutRevision(text).replace('id: cloud', 'id: cloud-2');
  await student().open(numbered(second!));
  expect(await student().open(numbered(first!))).toBe('asks: mine');
  await student().answerAboutCourse('mine');
  expect(await student().open(second!)).toBe('asks: replace');
  await student().answerAboutCourse('replace');
  expect(student().titles()).toEqual(['cloud-2: Week 2']);
});
