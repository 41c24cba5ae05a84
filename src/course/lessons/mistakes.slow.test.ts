import { appendFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { Prng } from '../../engine/sim/Prng.ts';
import {
  mistyped,
  seededMistakes,
  takeSteps,
  typedSolution,
} from '../../tooling/testing/lessonMistakes.ts';
import { LessonWorld } from '../../tooling/testing/LessonWorld.ts';
import { sweep } from '../../tooling/testing/sweep.ts';
import { takeWayOn } from '../../tooling/testing/takeWayOn.ts';
import type { Attempt } from './Attempt.ts';
import { BUILT_IN_COURSES } from './builtInCourses.ts';

const LESSONS = BUILT_IN_COURSES.flatMap((c) => c.lessons);
const SAMPLE = new Set(['first-service', 'endpoints', 'who-may']);
const SEED = Number(process.env['LESSON_SEED'] ?? 1);

/** A file that gets what the goals have found after each mistake. */
const REPORT = process.env['LESSON_REPORT'];

async function expectSlipsRefused(world: LessonWorld, atStart: () => Attempt): Promise<void> {
  const solution = await typedSolution(atStart());
  for (const steps of mistyped(solution)) {
    const attempt = atStart();
    const succeeded = await takeSteps(world, attempt, steps);
    // A slip can be harmless, like a namespace for a Node.
    if (steps.some(({ run }, n) => run !== solution[n]!.run && succeeded[n])) continue;
    await world.advance(3);
    const { phase } = await attempt.check(Infinity, 'verdict');
    expect.soft(phase, JSON.stringify(steps)).toBe('open');
  }
}

it.each(
  sweep(
    LESSONS,
    LESSONS.filter(({ id }) => SAMPLE.has(id)),
  ).map((l) => [l.id, l] as const),
)(
  'lesson %s is finished by the way on after any mistake, and never by a command that fails',
  async (id, lesson) => {
    const world = new LessonWorld();
    const random = new Prng(1000 * SEED + LESSONS.indexOf(lesson));
    let attempt = await world.open(lesson);
    for (const task of lesson.tasks) {
      const atStart = world.snapshot(attempt);
      await expectSlipsRefused(world, atStart);
      for (const [kind, steps] of Object.entries(await seededMistakes(world, atStart(), random))) {
        if (steps.length === 0) continue;
        const name = `${kind} in ${id}.${task.id}`;
        attempt = atStart();
        await takeSteps(world, attempt, steps);
        await world.advance(2);
        if (REPORT) {
          const found = (await attempt.check()).results?.map((r) => r?.finding?.code);
          appendFileSync(REPORT, `${name} → ${found?.join() ?? 'done'}\n`);
        }
        const finished = await takeWayOn(world, attempt, name);
        if (finished !== attempt) continue;
        // Without a reset, the mistake is still there when the next task begins.
        await attempt.next();
        await takeWayOn(world, attempt, `${name}, in the next task`);
      }
      attempt = await takeWayOn(world, atStart(), 'no mistake');
      await attempt.next();
    }
    expect(await attempt.check()).toMatchObject({ phase: 'done', index: lesson.tasks.length - 1 });
  },
);
