import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { replaced } from '../../tooling/testing/lessonAnswers.ts';
import { takeSteps } from '../../tooling/testing/lessonMistakes.ts';
import { LessonWorld } from '../../tooling/testing/LessonWorld.ts';
import { sweep } from '../../tooling/testing/sweep.ts';
import { Attempt } from './Attempt.ts';
import { BUILT_IN_COURSES } from './builtInCourses.ts';
import type { Lesson } from './Lesson.ts';
import type { ProjectFiles } from './project.ts';
import { projectFiles, referenceFiles } from './project.ts';

type Changes = Record<string, string | Record<string, string>>;

const LESSONS = BUILT_IN_COURSES.flatMap(({ lessons }) => lessons).filter((l) => l.project);
const SHOP = LESSONS.filter(({ project }) => project === 'shop');
const SECOND = parse(
  readFileSync(new URL('../scenarios/answers/secondSolution.yaml', import.meta.url), 'utf8'),
) as Record<string, Changes>;

const world = new LessonWorld();
const named = (id: string): Lesson => LESSONS.find((lesson) => lesson.id === `write-${id}`)!;
const resultOf = (lesson: Lesson): ProjectFiles => referenceFiles(lesson, lesson.tasks.length);

async function start(lesson: Lesson, files: ProjectFiles) {
  world.boot(lesson.start);
  const attempt = new Attempt(lesson, world);
  return { attempt, failure: await attempt.prepare(0, [files]) };
}

it.each(SHOP.slice(1))('$id starts with the result of the lesson before', async (lesson) => {
  const files = resultOf(SHOP[SHOP.indexOf(lesson) - 1]!);
  expect(referenceFiles(lesson, 0)).toEqual(files);
  expect((await start(lesson, files)).failure).toBeUndefined();
});

it.each([
  ['deployment', 'config', true],
  ['service', 'autoscaler', true],
  ['config', 'policy', true],
  ['pod', 'service', false],
  ['deployment', 'ingress', false],
  ['probes', 'claim', false],
])('the files of %s are enough for %s: %s', async (from, to, isEnough) => {
  const { failure } = await start(named(to), resultOf(named(from)));
  expect(failure === undefined).toBe(isEnough);
});

it.each(['shop', 'blog'])(
  'the %s is finished with other labels, file names and orders',
  async (project) => {
    let files: ProjectFiles = {};
    for (const lesson of LESSONS.filter((each) => each.project === project)) {
      const { attempt, failure } = await start(lesson, files);
      expect(failure, lesson.id).toBeUndefined();
      for (const { id, solution } of lesson.tasks) {
        const task = `${lesson.id}/${id}`;
        const before = projectFiles(world.files, project);
        expect((await attempt.check()).phase, task).toBe('open');
        for (const [name, to] of Object.entries(SECOND[task] ?? {}))
          world.files.write(name, typeof to === 'string' ? to : replaced(before[name]!, to));
        expect(await takeSteps(world, attempt, solution), task).not.toContain(false);
        const { phase, results } = await attempt.fastForward();
        expect(phase, `${task}: ${JSON.stringify(results)}`).toBe('done');
        await attempt.next();
      }
      files = projectFiles(world.files, project);
    }
  },
  120_000,
);

/** Returns the solution's text with an example's values in the fields that the example has. */
function withExample(solution: string, example: string): string {
  const lines = solution.split('\n');
  const keyOf = (line: string): string => line.trim().split(':')[0]!;
  let at = lines.length;
  for (const line of example.split('\n').toReversed()) {
    at = lines.slice(0, at).findLastIndex((own) => keyOf(own) === keyOf(line));
    if (!line.includes('…')) lines[at] = lines[at]!.replace(/\S.*/, line.trim());
  }
  return lines.join('\n');
}

const EXAMPLES = LESSONS.flatMap((lesson) =>
  lesson.tasks.flatMap((task, index) => (task.example ? { lesson, task, index } : [])),
);

it.each(sweep(EXAMPLES, EXAMPLES.slice(0, 2)))(
  'copying the example does not pass $lesson.id, $task.id',
  async ({ lesson, task, index }) => {
    const attempt = await world.open(lesson, index);
    for (const [name, text] of Object.entries(task.writes!)) {
      // Only the last of a file's objects that has the example's fields is meant.
      const documents = text.split('---\n');
      const meant = documents.findLastIndex((own) =>
        task.example!.match(/\w+:(?=\s)/g)!.every((field) => own.includes(field)),
      );
      if (meant >= 0) documents[meant] = withExample(documents[meant]!, task.example!);
      world.files.write(name, documents.join('---\n'));
    }
    expect(await takeSteps(world, attempt, task.solution)).not.toContain(false);
    expect((await attempt.fastForward()).phase).toBe('open');
  },
);

it('`inFiles` says why the folder would not rebuild the cluster', async () => {
  const lesson = named('ingress');
  const atStart = world.snapshot(await world.open(lesson));
  const apply = 'kubectl apply -f shop/';
  const create = 'kubectl create service clusterip extra --tcp=80';
  const print = `${create} --dry-run=client -o yaml`;
  for (const [line, code] of [
    ['kubectl rollout restart deployment web', undefined],
    ['kubectl run test --image=nginx:1.27', undefined],
    ['echo "a: [" > shop/notes.txt', undefined],
    ['echo "a: [" > shop/notes.yaml', 'brokenFile'],
    [`${create} && (${print}; tail -n 9 shop/cart.yaml) > shop/extra.yaml`, 'brokenFile'],
    [`${print} | sed s/ports:/prots:/ > shop/extra.yaml`, 'brokenFile'],
    [create, 'inNoFile'],
    [`${print} > shop/extra.yaml`, 'onlyInFile'],
    [`${create} && ${print} > shop/extra.yaml`, undefined],
    ['sed -i s/teal/red/ shop/config.yaml', 'unapplied'],
    ['kubectl scale deployment web --replicas=1', 'unapplied'],
    [`sed s/teal/red/ shop/config.yaml > shop/copy.yaml && ${apply}`, 'twice'],
    [`kubectl set env deployment/web A=b && ${apply}`, 'byCommand'],
    [`kubectl scale deployment cart --replicas=2 && ${apply}`, 'byCommand'],
  ] as const) {
    const attempt = atStart();
    expect(await world.run(line), line).toMatchObject({ ok: true });
    const { passed, finding } = (await attempt.check()).results!.at(-1)!;
    expect.soft([passed, finding?.code], line).toEqual([!code, code]);
  }
});
