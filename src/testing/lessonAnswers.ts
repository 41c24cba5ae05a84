import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as v from 'valibot';
import { parse } from 'yaml';
import type { Lesson, Step } from '../lessons/Lesson.ts';
import { PARTS } from '../lessons/Lesson.ts';

const SCENARIOS = join(import.meta.dirname, '../scenarios');

/** A file of the lesson or a template, applied after each key of `replace` was replaced by its value. */
const EDIT = v.strictObject({ edit: v.string(), replace: v.record(v.string(), v.string()) });
const BY_NAME = v.optional(v.record(v.string(), v.unknown()), {});
const FILE = v.record(
  v.string(),
  v.strictObject({ observed: v.optional(v.string()), right: BY_NAME, wrong: BY_NAME }),
);

/** What a learner may try, under a name that describes it. */
export type Answer = readonly [name: string, steps: readonly Step[]];

/** The answers to a task that its tests try. */
export interface TaskAnswers {
  /** The result of its question. Undefined when chance decides. */
  readonly observed?: string | undefined;
  readonly right: readonly Answer[];
  readonly wrong: readonly Answer[];
}

function editStep({ edit, replace }: v.InferOutput<typeof EDIT>, { files }: Lesson): Step {
  let text = files[edit] ?? readFileSync(join(SCENARIOS, `templates/${edit}.yaml`), 'utf8');
  for (const [from, to] of Object.entries(replace)) {
    if (!text.includes(from)) throw new Error(`${edit} does not contain ${from}`);
    text = text.replace(from, () => to);
  }
  return { run: `kubectl apply -f - <<'END'\n${text.trim()}\nEND` };
}

function answersIn(byName: Readonly<Record<string, unknown>>, lesson: Lesson): readonly Answer[] {
  const stepOf = (step: unknown): unknown => {
    if (typeof step === 'string') return { run: step };
    return v.is(EDIT, step) ? editStep(step, lesson) : step;
  };
  return Object.entries(byName).map(([name, steps]) => [
    name,
    v.parse(v.array(PARTS.step), [steps].flat().map(stepOf)),
  ]);
}

/** Reads the answers to a built-in lesson, by the ids of its tasks. The page never loads them. */
export function lessonAnswers(lesson: Lesson): Readonly<Record<string, TaskAnswers>> {
  const path = join(SCENARIOS, `answers/${lesson.id}.yaml`);
  const file = existsSync(path) ? v.parse(FILE, parse(readFileSync(path, 'utf8'))) : {};
  return Object.fromEntries(
    Object.entries(file).map(([task, { observed, right, wrong }]) => [
      task,
      { observed, right: answersIn(right, lesson), wrong: answersIn(wrong, lesson) },
    ]),
  );
}
