import { describe, expect, it } from 'vitest';
import { BUILT_IN_COURSES } from './builtInCourses.ts';
import { DOMAINS } from './domains.ts';
import { drawExam, examDomain } from './drawExam.ts';

const LESSONS = BUILT_IN_COURSES.flatMap((c) => c.lessons);
const DOMAIN_OF = new Map(LESSONS.map((l) => [l.id, examDomain(l)]));
const EXAMS = Array.from({ length: 1000 }, (_, seed) => drawExam(BUILT_IN_COURSES, seed));

describe('an exam', () => {
  it('has ten lessons, the same for the same seed', () => {
    expect(new Set(EXAMS.map((exam) => new Set(exam.map((t) => t.lesson)).size))).toEqual(
      new Set([10]),
    );
    expect(drawExam(BUILT_IN_COURSES, 7)).toEqual(EXAMS[7]);
    expect(EXAMS[8]).not.toEqual(EXAMS[7]);
  });

  it('draws no lesson that was added after 1.2.0, so that shared seeds keep their tasks', () => {
    const released = BUILT_IN_COURSES.filter(({ id }) => id !== 'chapters' && id !== 'shop');
    expect(EXAMS.map((_, seed) => drawExam(released, seed))).toEqual(EXAMS);
  });

  it.each(Object.entries(DOMAINS).filter(([id]) => id.startsWith('cka/')))(
    'gives %s its %i percent, rounded in each exam and exact on average',
    (domain, weight) => {
      const counts = EXAMS.map(
        (exam) => exam.filter((t) => DOMAIN_OF.get(t.lesson) === domain).length,
      );
      expect(new Set(counts)).toEqual(new Set([Math.floor(weight / 10), Math.ceil(weight / 10)]));
      expect(counts.reduce((a, b) => a + b) / EXAMS.length).toBeCloseTo(weight / 10, 1);
    },
  );

  it('can draw every task that is marked for it', () => {
    const marked = LESSONS.flatMap((l) =>
      l.tasks.filter((t) => t.exam).map((t) => `${l.id}.${t.id}`),
    );
    expect(new Set(EXAMS.flat().map((t) => `${t.lesson}.${t.task}`))).toEqual(new Set(marked));
  });
});
