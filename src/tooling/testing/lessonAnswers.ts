import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as v from 'valibot';
import { parse } from 'yaml';
import type { Lesson, Step, Task } from '../../course/lessons/Lesson.ts';
import { PARTS } from '../../course/lessons/Lesson.ts';

const SCENARIOS = join(import.meta.dirname, '../../course/scenarios');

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

/** Replaces the first occurrence of each key by its value. Throws if there is none. */
export function replaced(original: string, replace: Readonly<Record<string, string>>): string {
  return Object.entries(replace).reduce((text, [from, to]) => {
    if (!text.includes(from)) throw new Error(`${from} is not in ${text}`);
    return text.replace(from, () => to);
  }, original);
}

/** Returns the commands that write some files. */
export function writeSteps(files: Task['writes'] = {}): readonly Step[] {
  return Object.entries(files).map(([name, text]) => ({
    run: `cat > ${name} <<'END'\n${text.trim()}\nEND`,
  }));
}

function editSteps(
  { edit, replace }: v.InferOutput<typeof EDIT>,
  { files, tasks }: Lesson,
  task: string,
): readonly Step[] {
  const { writes, solution } = tasks.find(({ id }) => id === task)!;
  if (writes)
    return [...writeSteps({ ...writes, [edit]: replaced(writes[edit]!, replace) }), ...solution];
  const text = files[edit] ?? readFileSync(join(SCENARIOS, `templates/${edit}.yaml`), 'utf8');
  return [{ run: `kubectl apply -f - <<'END'\n${replaced(text, replace).trim()}\nEND` }];
}

function answersIn(
  byName: Readonly<Record<string, unknown>>,
  lesson: Lesson,
  task: string,
): readonly Answer[] {
  const stepsOf = (step: unknown): readonly Step[] => {
    if (typeof step === 'string') return [{ run: step }];
    return v.is(EDIT, step) ? editSteps(step, lesson, task) : [v.parse(PARTS.step, step)];
  };
  return Object.entries(byName).map(([name, steps]) => [name, [steps].flat().flatMap(stepsOf)]);
}

/** Reads the answers to a built-in lesson, by the ids of its tasks. The page never loads them. */
export function lessonAnswers(lesson: Lesson): Readonly<Record<string, TaskAnswers>> {
  const path = join(SCENARIOS, `answers/${lesson.id}.yaml`);
  const file = existsSync(path) ? v.parse(FILE, parse(readFileSync(path, 'utf8'))) : {};
  return Object.fromEntries(
    Object.entries(file).map(([task, { observed, right, wrong }]) => [
      task,
      { observed, right: answersIn(right, lesson, task), wrong: answersIn(wrong, lesson, task) },
    ]),
  );
}
