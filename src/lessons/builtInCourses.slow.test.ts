import { describe, expect, it } from 'vitest';
import { Prng } from '../engine/sim/Prng.ts';
import { LessonWorld } from '../testing/LessonWorld.ts';
import type { Attempt } from './Attempt.ts';
import { BUILT_IN_COURSES } from './builtInCourses.ts';
import { drawExam } from './drawExam.ts';
import type { Lesson, Text } from './Lesson.ts';
import { runSteps } from './steps.ts';
import { variablesIn } from './variables.ts';

const LESSONS = BUILT_IN_COURSES.flatMap((c) => c.lessons);

/** Random orders for each lesson. `LESSON_ORDERS=20` searches longer. */
const ORDERS = Number(process.env['LESSON_ORDERS'] ?? 1);

/** The answer to each question, as the text after its task explains it. Absent: decided by chance. */
const ANSWERS: Readonly<Record<string, string>> = {
  'leaders.back': 'false',
  'raft.lost': 'false',
  'scheduler.pending': 'Pending',
  'controllers.replace': '3',
  'kubelet.restart': 'true',
  'node.off': 'True',
  'objects.daemonset': '4',
  'pod-network.call': 'true',
  'pod-network.replace': 'false',
  'dns.across': 'false',
  'node-port.node-port': 'true',
  'ingress.path': 'front',
  'policy-ingress.deny': '28',
  'policy-egress.limit': 'false',
  'source-address.keep': 'false',
  'config-variables.change': 'blue',
  'config-files.update': '0',
  'secrets.file': 'example',
  'claims.claim': 'Pending',
  'what-survives.container': 'b, c',
  'what-survives.pod': 'c',
  'service-account.identity': 'false',
  'security-context.refuse': 'CreateContainerConfigError',
  'pod-security.enforce': 'true',
  'limits.quota': 'false',
  'limits.defaults': '4',
  'rollout.strategy': 'false',
  'rollback.break': '3',
  'rollback.undo': '3',
  'jobs.retries': '3',
  'stateful-sets.identity': 'false',
  'stateful-sets.shrink': '3',
  'drain.uncordon': '0',
};

function textsOf({ title, about, tasks }: Lesson): readonly (Text | undefined)[] {
  const ofTasks = tasks.flatMap(({ text, after, hints, warnings, question }) => [
    text,
    after,
    ...hints,
    ...warnings.map((w) => w.text),
    ...(question
      ? [question.text, ...question.options.flatMap((o) => (o.text ? [o.text] : []))]
      : []),
  ]);
  return [title, about, ...ofTasks];
}

async function expectOpen(world: LessonWorld, attempt: Attempt, seconds: number, why: string) {
  for (let i = 0; i < 4; i++) {
    await world.advance(seconds / 4);
    expect((await attempt.check()).phase, why).not.toBe('done');
  }
}

/** Does random things, then presses the strip's main button until the lesson is over. */
async function playAtRandom(lesson: Lesson, random: Prng): Promise<void> {
  const world = new LessonWorld();
  let attempt = await world.open(lesson);
  const pick = <T>(list: readonly T[]): T => list[random.int(list.length)]!;
  const files = ['deployment', ...lesson.tasks.flatMap((t) => t.open ?? [])];
  const { order, transport } = world;
  const context = {
    order,
    transport,
    manifest: attempt.manifest,
    vars: {},
    signal: new AbortController().signal,
  };
  const kinds = ['pods', 'deploy,sts,ds,job', 'services', 'cm,secret,pvc,quota,netpol,rolebinding'];
  const actions = {
    help: () => attempt.solve(),
    wrong: () => attempt.solve('wrong'),
    undo: () => world.undo(),
    delete: () => world.run(`kubectl delete ${pick(kinds)} --all --wait=false`),
    apply: () => runSteps([{ apply: pick(files) }], context),
  };
  const log: string[] = [];
  for (let i = 0; i < 6; i++) {
    const [name, act] = pick(Object.entries(actions));
    log.push(name);
    await act();
    await world.advance(random.int(4));
    if ((await attempt.check()).phase === 'done') await attempt.next();
  }
  // Help, Fast-forward and Next for each task; at most once they end in a reset instead.
  for (let presses = 0; presses <= 3 * (lesson.tasks.length + 1); presses++) {
    const { phase, index } = await attempt.check();
    log.push(`${index} ${phase}`);
    if (phase === 'done' && index === lesson.tasks.length - 1) return;
    if (phase === 'done') await attempt.next();
    else if (phase === 'stuck') attempt = await world.open(lesson, index);
    else if (phase === 'open') await attempt.solve();
    else await attempt.fastForward();
  }
  throw new Error(`dead end: ${log.join(', ')}`);
}

describe.each(LESSONS.map((l, n) => [l.id, l, n] as const))('lesson %s', (id, lesson, n) => {
  it('is solved by its solution, and neither by waiting nor by the wrong answer', async () => {
    const world = new LessonWorld();
    const attempt = await world.open(lesson);
    for (const task of lesson.tasks) {
      const begun = world.now;
      await world.advance(0.001);
      expect((await attempt.check()).phase, task.id).toBe(
        task.solution.length > 0 ? 'open' : 'waiting',
      );
      const solved = await attempt.solve();
      expect(solved.ok, solved.output).toBe(true);
      const status = await attempt.fastForward();
      expect(status.phase, JSON.stringify(status)).toBe('done');
      const answer = ANSWERS[`${id}.${task.id}`];
      const options = task.question?.options.map((o) => o.value) ?? [undefined];
      expect(
        options.filter((o) => !answer || o === answer),
        task.id,
      ).toContain(status.observed);
      if (task.solution.length > 0) {
        const done = world.now;
        const seconds = (done - begun) / 1e6 + 4;
        await world.order({ ask: 'seek', at: begun });
        await world.transport.request({ method: 'GET', path: '/version' });
        await expectOpen(world, attempt, seconds, `${task.id} without its solution`);
        if (task.wrong.length > 0) {
          const wrong = await attempt.solve('wrong');
          expect(wrong.ok, wrong.output).toBe(true);
          await expectOpen(world, attempt, seconds, `${task.id} with the wrong answer`);
        }
        await world.order({ ask: 'seek', at: done, branch: 0 });
      }
      await attempt.next();
    }
  });

  it('can be finished after help, wrong answers, undo, delete and apply in random order', async () => {
    for (let i = 0; i < ORDERS; i++) {
      await expect(playAtRandom(lesson, new Prng(1000 * i + n))).resolves.toBeUndefined();
    }
  });

  it('has both languages, exam domains, a duration and a wrong answer', () => {
    for (const text of textsOf(lesson)) {
      expect(Object.keys(text ?? {})).toEqual(['en', 'ko']);
      const { en = '', ko = '' } = text as Record<string, string>;
      expect(new Set(variablesIn(ko))).toEqual(new Set(variablesIn(en)));
      if (en.endsWith('.')) expect(ko).toMatch(/[가-힣]/);
    }
    expect(lesson.domains).not.toEqual([]);
    expect([2, 3, 4, 5, 6]).toContain(lesson.minutes);
    expect(lesson.tasks.some((t) => t.wrong.length > 0)).toBe(true);
  });
});

describe('the built-in courses', () => {
  it.each([
    [
      'proxy',
      0,
      'kubectl expose deploy web --port 80; sleep 2; echo "curl web" | kubectl exec -i client -- sh',
    ],
    ['wrong-selector', 0, 'kubectl label pods -l app=web app=website --overwrite'],
    ['lost-node', 0, 'kubectl delete node worker-2 --wait=false'],
    [
      'service-account',
      1,
      'kubectl create rolebinding v --clusterrole view --serviceaccount default:monitor',
    ],
    ['drain', 0, 'kubectl create pdb web --selector app=web --max-unavailable 1'],
  ])('accept another solution in %s', async (id, task, line) => {
    const world = new LessonWorld();
    const attempt = await world.open(
      LESSONS.find((l) => l.id === id)!,
      task,
    );
    expect(await world.run(line)).toMatchObject({ ok: true });
    expect((await attempt.fastForward()).phase).toBe('done');
  });

  it('have 50 lessons with distinct ids', () => {
    expect(BUILT_IN_COURSES.map((c) => c.lessons.length)).toEqual([10, 12, 10, 10, 8]);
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

  it('give an exam of ten lessons from four courses, the same for the same seed', () => {
    const exam = drawExam(BUILT_IN_COURSES, 7);
    const drawn = new Set(exam.map((t) => t.lesson));
    const counts = BUILT_IN_COURSES.map((c) => c.lessons.filter((l) => drawn.has(l.id)).length);
    expect(counts).toEqual([0, 3, 3, 2, 2]);
    expect(drawExam(BUILT_IN_COURSES, 7)).toEqual(exam);
    expect(drawExam(BUILT_IN_COURSES, 8)).not.toEqual(exam);
  });
});
