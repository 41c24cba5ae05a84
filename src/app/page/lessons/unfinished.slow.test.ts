import { expect, it, vi } from 'vitest';
import { parse } from 'yaml';
import type { Attempt } from '../../../course/lessons/Attempt.ts';
import { BUILT_IN_COURSES } from '../../../course/lessons/builtInCourses.ts';
import { readLesson } from '../../../course/lessons/readLesson.ts';
import claimLesson from '../../../course/scenarios/courses/shop/write-claim.yaml?raw';
import { stubBrowserStorage } from '../../../tooling/testing/stubBrowserStorage.ts';

const tab = vi.hoisted(() => ({ visit: '' }));
vi.mock('../../panels/keep/tab.ts', () => ({ readTab: () => tab }));
vi.mock('../../panels/keep/setAside.ts', () => ({ trashOutdatedCopy: vi.fn() }));
vi.mock('../../base/stores/Director.ts', () => ({ director: {} }));

function entryOf(text: string, task = 'a', head = '') {
  const source = `${head}id: lab\ntitle: Lab\ntasks: [{ id: ${task}, text: ${text}, check: [get: pod/a] }]`;
  const read = readLesson(source);
  if ('problems' in read) throw new Error(JSON.stringify(read.problems));
  return { course: 'own:week', source, lesson: read.value };
}

const ENTRY = entryOf('Do it');

async function newBrowser() {
  vi.resetModules();
  stubBrowserStorage();
  Object.assign(window, { location: { search: '' } });
  const code = {
    ...(await import('../../base/kit/storage.ts')),
    ...(await import('../curriculum/progress.ts')),
    ...(await import('./playerStore.ts')),
    ...(await import('./unfinished.ts')),
  };
  code.setProgress({ name: 'Ann' });
  code.chooseLesson(ENTRY, undefined);
  const attempt = (visit: string, hasChanged: boolean, done?: object): void => {
    tab.visit = visit;
    const records = [{ index: 0, done }];
    code.noteAttempt({ lesson: ENTRY.lesson, records } as unknown as Attempt, hasChanged);
  };
  return { ...code, attempt, found: (entry = ENTRY) => code.findUnfinished(entry)?.copy };
}

it('finds the attempt in which the learner last worked, until the lesson is finished', async () => {
  const { attempt, found, noteLeft } = await newBrowser();
  attempt('closed', true);
  attempt('watched', false);
  noteLeft(undefined);
  expect(found()).toBe('closed');
  attempt('left', true);
  noteLeft('copy');
  expect(found()).toBe('copy');
  expect([found(entryOf('Corrected')), found(entryOf('Do it', 'b'))]).toEqual(['copy', undefined]);
  attempt('finished', false, {});
  expect(found()).toBeUndefined();
});

it('continues the first task of a writing lesson after that task was split', async () => {
  const { found, storage, UNFINISHED_KEY } = await newBrowser();
  const [whole, split] = ['whole', 'part'].map((task) => entryOf('Write', task, 'project: blog\n'));
  const foundWith = (...records: readonly object[]) => {
    storage.write(
      UNFINISHED_KEY,
      JSON.stringify([{ ...whole, copy: 'half', records, opened: [] }]),
    );
    return found(split);
  };
  expect(foundWith({ index: 0 })).toBe('half');
  expect(foundWith({ index: 0, done: {} }, { index: 1 })).toBeUndefined();
});

it('continues a writing lesson at the same task after others were put in front of it', async () => {
  const { findUnfinished, storage, UNFINISHED_KEY } = await newBrowser();
  const lesson = BUILT_IN_COURSES.flatMap((c) => c.lessons).find(({ id }) => id === 'write-claim')!;
  const written = parse(claimLesson) as { tasks: unknown[] };
  const source = JSON.stringify({ ...written, tasks: written.tasks.slice(2) });
  const [first, second] = [{ 'shop/cart.yaml': 'first' }, { 'shop/cart.yaml': 'second' }];
  const continued = (...records: readonly object[]) => {
    const answers = { guesses: {}, firstGuesses: {}, helped: [0], revealed: [], hints: { 0: 2 } };
    const left = { course: 'shop', source, copy: 'half', records, answers, opened: [] };
    storage.write(UNFINISHED_KEY, JSON.stringify([left]));
    return findUnfinished({ course: 'shop', source: claimLesson, lesson })!;
  };
  const half = continued({ index: 0, stages: [first] });
  expect(half.records.map(({ index }) => lesson.tasks[index]!.id)).toEqual(['claim']);
  expect(half.answers).toMatchObject({ helped: [2], hints: { 2: 2 } });
  const later = continued({ index: 0, done: {} }, { index: 1, stages: [first, second] });
  expect(later.records.at(-1)).toEqual({ index: 3, stages: [first, first, first, second] });
});

it("keeps each learner's attempt for their return", async () => {
  const { attempt, found, trashProgress, useProgress } = await newBrowser();
  const first = useProgress.getState();
  attempt('first', true);
  trashProgress();
  expect(found()).toBeUndefined();
  attempt('second', true);
  trashProgress(first);
  expect(found()).toBe('first');
});

it("finds the latest attempt that release 1.3 stored, unless it is a previous learner's", async () => {
  const { found, storage, ATTEMPTS_KEY, UNFINISHED_KEY } = await newBrowser();
  const store = (key: string, fields: object) => {
    const attempt = { ...ENTRY, records: [{ index: 0 }], opened: [], lasting: { opened: [] } };
    storage.write(key, JSON.stringify([{ ...attempt, ...fields }]));
  };
  store(ATTEMPTS_KEY, { visit: 'cleared', records: [{ index: 0, done: {} }] });
  expect(found()).toBeUndefined();
  store(ATTEMPTS_KEY, { visit: 'later' });
  expect(found()).toBe('later');
  store(UNFINISHED_KEY, { copy: 'earlier', continuedIn: 'later' });
  expect(found()).toBe('later');
});
