import { appendFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { Prng } from '../../engine/sim/Prng.ts';
import { expectResult } from '../../tooling/testing/expectResult.ts';
import type { Answer } from '../../tooling/testing/lessonAnswers.ts';
import { lessonAnswers } from '../../tooling/testing/lessonAnswers.ts';
import { LessonWorld } from '../../tooling/testing/LessonWorld.ts';
import { sweep } from '../../tooling/testing/sweep.ts';
import { takeWayOn } from '../../tooling/testing/takeWayOn.ts';
import type { Attempt, TaskStatus } from './Attempt.ts';
import { BUILT_IN_COURSES } from './builtInCourses.ts';
import { listedConditions } from './conditions.ts';
import { excerpt } from './findings.ts';
import type { Lesson, Task, Text } from './Lesson.ts';
import { runSteps } from './steps.ts';
import { variablesIn } from './variables.ts';

const LESSONS = BUILT_IN_COURSES.flatMap((c) => c.lessons);

/** With `LESSON_ORDERS=20`, every lesson is played in 20 random orders; otherwise each course's first in one. */
const ORDERS = process.env['LESSON_ORDERS'];

/** Every lesson is solved. These are also given their other right answers and their wrong ones. */
const WITH_ALL_ANSWERS = sweep(
  LESSONS,
  LESSONS.filter((_, n) => n % 8 === 0),
);

/** A file that gets the unmet conditions of each task, at its start and after each wrong answer. */
const REPORT = process.env['LESSON_REPORT'];

/** A wrong answer is watched for as long as the solution took, plus `more`, up to `most`, seconds. */
const WATCH_S = { more: 6, most: 100 };

function textsOf({ title, about, tasks }: Lesson): readonly (Text | undefined)[] {
  const ofTasks = tasks.flatMap(({ text, after, hints, warnings, question, check }) => [
    text,
    after,
    ...hints,
    // The generated label of `inFiles` is the same in every lesson.
    ...check
      .filter((c) => c.label ?? !c.inFiles)
      .flatMap((c) => (c.found ? [c.label, c.found] : [c.label])),
    ...warnings.map((w) => w.text),
    ...(question
      ? [question.text, ...question.options.flatMap((o) => (o.text ? [o.text] : []))]
      : []),
  ]);
  return [title, about, ...ofTasks];
}

/** Returns the conditions that the strip lists as unmet, each with what it has found. */
function unmetIn(task: Task, { results = [] }: TaskStatus) {
  return listedConditions(task.check, results, false).flatMap(({ index, check, result }) => {
    if (!result?.finding) return [];
    const { code, values = {} } = result.finding;
    const isOwn = check.found && result.isOwn;
    const found = isOwn ? ['own', excerpt(result.value ?? '')] : [code, ...Object.values(values)];
    return `${index + 1}: ${found.join(' ')}`;
  });
}

/** Expects a task to be open, and each unmet condition to have a reason that a learner can use. */
async function expectRefusal(attempt: Attempt, task: Task, name: string): Promise<TaskStatus> {
  const status = await attempt.check();
  const unmet = unmetIn(task, status).join(' | ');
  if (REPORT) appendFileSync(REPORT, `${name} → ${unmet}\n`);
  expect.soft(unmet, `${name} is accepted`).not.toBe('');
  expect.soft(unmet, `${name} needs a text in \`found\``).not.toMatch(/\d: (false|unread )/);
  return status;
}

/** Runs steps as a learner would, and expects that they succeed. */
async function act(attempt: Attempt, [name, steps]: Answer): Promise<void> {
  const { ok, output } = await attempt.solve(steps);
  expect.soft(ok, `${name}: ${output}`).toBe(true);
}

async function expectAccepted(attempt: Attempt, task: Task, answer: Answer): Promise<TaskStatus> {
  await act(attempt, answer);
  const status = await attempt.fastForward();
  expect
    .soft(status.phase, `${answer[0]} is refused: ${unmetIn(task, status).join()}`)
    .toBe('done');
  return status;
}

/** Lets time pass in growing steps, until a task is done or its checks have failed for long enough. */
async function watch(world: LessonWorld, attempt: Attempt, seconds: number): Promise<void> {
  for (let passed = 0; ;) {
    const { phase } = await attempt.check(Infinity, 'verdict');
    if (phase === 'done' || (phase !== 'holding' && passed >= seconds)) return;
    const step = phase === 'holding' ? 1 : Math.min(Math.max(0.5, passed), seconds - passed);
    await world.advance(step);
    passed += step;
  }
}

/** Tries every answer to a task from one snapshot. Returns the attempt after the task's solution. */
async function tryTask(world: LessonWorld, first: Attempt, task: Task): Promise<Attempt> {
  const { lesson } = first;
  const { observed, right = [], wrong = [] } = lessonAnswers(lesson)[task.id] ?? {};
  const named = (name: string): string => `${lesson.id}.${task.id}, ${name}`;
  await world.advance(0.001);
  const start = await expectRefusal(first, task, named('the start'));
  expect
    .soft(unmetIn(task, start).join(), named('a Helm error as a value at the start'))
    .not.toContain('own Error: release');
  const listed = listedConditions(task.check, start.results ?? [], false);
  expect
    .soft(
      listed.filter((c) => c.check.spoiler),
      named('a spoiler at the start'),
    )
    .toEqual([]);
  const begun = world.now;
  const atStart = world.snapshot(first);
  const solved = await expectAccepted(first, task, [named('the solution'), task.solution]);
  const options = task.question?.options.map((o) => o.value) ?? [undefined];
  expect
    .soft(
      options.filter((o) => !observed || o === observed),
      named('the question'),
    )
    .toContain(solved.observed);
  if (task.result ?? task === lesson.tasks.at(-1)) await expectResult(world, first, solved.index);
  if (!WITH_ALL_ANSWERS.includes(lesson)) return first;
  const seconds = Math.min((world.now - begun) / 1e6 + WATCH_S.more, WATCH_S.most);
  const atEnd = world.snapshot(first);
  for (const [name, steps] of right) await expectAccepted(atStart(), task, [named(name), steps]);
  const waiting: readonly Answer[] = task.solution.length > 0 ? [['waiting', []]] : [];
  for (const [name, steps] of [...waiting, ...wrong]) {
    const attempt = atStart();
    await act(attempt, [named(name), steps]);
    await watch(world, attempt, seconds);
    await expectRefusal(attempt, task, named(name));
  }
  return atEnd();
}

/** Does random things, then takes the way on until the lesson is over. */
async function playAtRandom(lesson: Lesson, random: Prng): Promise<void> {
  const world = new LessonWorld();
  let attempt = await world.open(lesson);
  const pick = <T>(list: readonly T[]): T => list[random.int(list.length)]!;
  const files = [
    'deployment',
    ...lesson.tasks.flatMap((t) => (lesson.project ? [] : (t.open ?? []))),
  ];
  const { order, transport } = world;
  const context = {
    order,
    transport,
    manifest: attempt.manifest,
    vars: {},
    signal: new AbortController().signal,
  };
  const kinds = ['pods', 'deploy,sts,ds,job', 'services', 'cm,secret,pvc,quota,netpol,rolebinding'];
  const wrong = Object.values(lessonAnswers(lesson)).flatMap((a) => a.wrong);
  const actions = {
    help: () => attempt.solve(),
    wrong: () => attempt.solve(pick(wrong)[1]),
    undo: () => world.undo(),
    delete: () => world.run(`kubectl delete ${pick(kinds)} --all --wait=false`),
    apply: () => runSteps([{ apply: pick(files) }], context),
  };
  const log: string[] = [];
  for (let i = 0; i < 6; i++) {
    const [name, action] = pick(Object.entries(actions));
    log.push(name);
    await action();
    await world.advance(random.int(4));
    if ((await attempt.check()).phase === 'done') await attempt.next();
  }
  for (let { index } = await attempt.unchecked(); index < lesson.tasks.length; index++) {
    attempt = await takeWayOn(world, attempt, log.join(', '));
    await attempt.next();
  }
}

describe.each(LESSONS.map((l, n) => [l.id, l, n] as const))('lesson %s', (_, lesson, n) => {
  it('[WH3] is solved by its solution and its other right answers, and by no wrong one, and ends on its subject', async () => {
    const world = new LessonWorld();
    let attempt = await world.open(lesson);
    for (const task of lesson.tasks) {
      attempt = await tryTask(world, attempt, task);
      await attempt.next();
    }
    expect((await attempt.check()).phase).toBe('done');
  });

  if (
    ORDERS ??
    sweep(BUILT_IN_COURSES, BUILT_IN_COURSES.slice(0, 2)).some((c) => c.lessons[0] === lesson)
  ) {
    it('can be finished after help, wrong answers, undo, delete and apply in random order', async () => {
      for (let i = 0; i < Number(ORDERS ?? 1); i++) {
        await expect(playAtRandom(lesson, new Prng(1000 * i + n))).resolves.toBeUndefined();
      }
    });
  }

  it('has another right answer and a wrong one for each task in which the learner acts', () => {
    const answers = lessonAnswers(lesson);
    expect(lesson.tasks.map((t) => t.id)).toEqual(expect.arrayContaining(Object.keys(answers)));
    for (const { id } of lesson.tasks.filter((t) => t.solution.length > 0)) {
      expect(answers[id]?.right ?? [], id).not.toEqual([]);
      expect(answers[id]?.wrong ?? [], id).not.toEqual([]);
    }
  });

  it('has both languages, a label for each check, exam domains and a duration', () => {
    for (const text of textsOf(lesson)) {
      expect(Object.keys(text ?? {})).toEqual(['en', 'ko']);
      const { en = '', ko = '' } = text as Record<string, string>;
      expect(new Set(variablesIn(ko))).toEqual(new Set(variablesIn(en)));
      if (en.endsWith('.')) expect(ko).toMatch(/[가-힣]/);
    }
    expect(lesson.domains).not.toEqual([]);
    expect(lesson.project ? [5, 6, 7, 10, 35] : [2, 3, 4, 5, 6]).toContain(lesson.minutes);
  });
});

describe('the built-in courses', () => {
  it('have lessons with distinct ids', () => {
    expect(BUILT_IN_COURSES.map((c) => c.lessons.length)).toEqual([
      8, 10, 12, 10, 10, 8, 8, 5, 6, 9, 10,
    ]);
    expect(new Set(LESSONS.map((l) => l.id)).size).toBe(LESSONS.length);
  });

  it('have every task for which the first release stored progress', () => {
    const released = {
      template: 'apply ends awake',
      leaders: 'lose back',
      raft: 'elect lost heal',
      scheduler: 'pending label',
      controllers: 'apply replace scale rollout',
      kubelet: 'probe restart',
      node: 'off noticed back',
      proxy: 'service ipvs nftables',
      objects: 'daemonset statefulset job',
      namespaces: 'create delete',
    };
    for (const [id, tasks] of Object.entries(released)) {
      expect(
        LESSONS.find((l) => l.id === id)
          ?.tasks.map((t) => t.id)
          .join(' '),
      ).toContain(tasks);
    }
  });
});
