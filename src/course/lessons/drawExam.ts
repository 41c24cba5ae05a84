import { Prng } from '../../engine/sim/Prng.ts';
import { DOMAIN_IDS, DOMAINS } from './domains.ts';
import type { Course, Lesson } from './Lesson.ts';

/** Number of tasks in an exam, and its time in minutes. */
export const EXAM = { tasks: 10, minutes: 30 } as const;

/** A task of a lesson, by their ids. */
export interface ExamTask {
  readonly lesson: string;
  readonly task: string;
}

type Domain = keyof typeof DOMAINS;

const CKA = DOMAIN_IDS.filter((id) => id.startsWith('cka/'));

/** Returns the domain for which a lesson counts in an exam: the first of the CKA that it names. */
export function examDomain({ domains }: Lesson): Domain | undefined {
  return domains.find((id) => CKA.includes(id));
}

/** Returns each domain as often as its weight demands. Chance rounds a share such as 2.5 up or down. */
function drawDomains(random: Prng): readonly Domain[] {
  const points = CKA.flatMap((id) => Array<Domain>(DOMAINS[id]).fill(id));
  const step = points.length / EXAM.tasks;
  const first = random.int(step);
  const left = points.filter((_, i) => i % step === first);
  return Array.from({ length: EXAM.tasks }, () => left.splice(random.int(left.length), 1)[0]!);
}

/** Draws tasks with `exam: true` by the weights of the CKA's domains, at most one of each lesson. */
export function drawExam(courses: readonly Course[], seed: number): readonly ExamTask[] {
  const random = new Prng(seed);
  const left = new Set(
    courses.flatMap((c) => c.lessons).filter((l) => l.tasks.some((t) => t.exam)),
  );
  return drawDomains(random).map((domain) => {
    const pool = [...left].filter((l) => examDomain(l) === domain);
    const lesson = pool[random.int(pool.length)]!;
    left.delete(lesson);
    const tasks = lesson.tasks.filter((t) => t.exam);
    return { lesson: lesson.id, task: tasks[random.int(tasks.length)]!.id };
  });
}
