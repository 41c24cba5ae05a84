import * as v from 'valibot';

/** The `format` of a progress file. */
export const PROGRESS_FORMAT = 'kubarium-progress-1';
const EXAMS_MAX = 20;
const EDITION = 2;

/** Released tasks, each with the tasks that were later split off from it or added around it. */
const SPLIT_TASKS: Readonly<Record<string, readonly string[]>> = {
  'write-blog.blog': [
    'write-blog.wordpress',
    'write-blog.address',
    'write-blog.database',
    'write-blog.post',
    'write-blog.lose',
  ],
  'write-claim.claim': ['write-claim.shop', 'write-claim.lose'],
};

/** Carries along the fields that a later release adds, without making them a part of the type. */
const extensible = v.looseObject as unknown as typeof v.object;

const examResult = extensible({
  seed: v.number(),
  /** When it began, ms since the Unix epoch. */
  begun: v.number(),
  seconds: v.number(),
  tasks: v.array(v.object({ lesson: v.string(), task: v.string(), passed: v.boolean() })),
});

/** `chosen` and `result` name options. There is no result if none of them held in the run. */
const guess = extensible({ chosen: v.string(), result: v.optional(v.string()) });

/** `step` is the ID of a lecture's step. */
const place = extensible({
  course: v.string(),
  chapter: v.string(),
  item: v.string(),
  step: v.optional(v.string()),
});

/** The schema of a learner's progress. */
export const PROGRESS = extensible({
  /** Random. It identifies a student's later file in a class; earlier releases wrote none. */
  id: v.optional(v.string()),
  /** The IDs of the same learner's progress in other browsers, which was merged into this one. */
  otherIds: v.optional(v.array(v.string())),
  name: v.optional(v.string(), ''),
  /** The edition of the built-in course in which the first task was done. Up to 1.3, there was none. */
  edition: v.optional(v.number()),
  /** Tasks that are done, as `lesson.task`. */
  done: v.optional(v.array(v.string()), []),
  /** Those of them that were only ever done with the solution shown or run. */
  helped: v.optional(v.array(v.string()), []),
  /** Newest first. */
  exams: v.optional(v.array(examResult), []),
  /** The keys of the lectures and experiments that are done, such as `experiment/deploy`. */
  seen: v.optional(v.array(v.string()), []),
  /** The item that was last opened from a course. */
  place: v.optional(place),
  /** The first guess at each question: `experiment/ID`, `lecture/ID.STEP` or `lesson/ID.TASK`. */
  guesses: v.optional(v.record(v.string(), guess), {}),
});

const title = v.union([v.string(), v.record(v.string(), v.string())]);

const outline = v.object({
  id: v.string(),
  title,
  /** `tasks` are keys as in `done`. */
  lessons: v.array(v.object({ id: v.string(), title, tasks: v.array(v.string()) })),
});

/** A file also lists the teachers' courses that its tasks belong to. Earlier releases ignore them. */
export const PROGRESS_FILE = extensible({
  ...PROGRESS.entries,
  courses: v.optional(v.array(outline), []),
});

/** The titles and tasks of a course. */
export type Outline = v.InferOutput<typeof outline>;
/** The content of a progress file. */
export type ProgressFile = v.InferOutput<typeof PROGRESS_FILE>;
/** What a learner has done. */
export type Progress = v.InferOutput<typeof PROGRESS>;
/** An exam, under way or over. */
export type ExamResult = v.InferOutput<typeof examResult>;

/** A learner's answer to a question. */
export type Guess = v.InferOutput<typeof guess>;

/** Returns a name without the differences that typing it again can make. */
export function comparableName(name = ''): string {
  return name.normalize().replaceAll(/\s/g, '').toLowerCase();
}

/** Returns whether both have a name, and the names differ. */
export function haveDifferentNames(one: Progress, other: Progress): boolean {
  const [first, second] = [comparableName(one.name), comparableName(other.name)];
  return first !== '' && second !== '' && first !== second;
}

/** Returns every ID under which a learner may have handed in. */
export function idsOf({ id, otherIds = [] }: Partial<Progress>): readonly string[] {
  return id === undefined ? otherIds : [id, ...otherIds];
}

/** Returns whether one progress has grown from the other, or both from a third. */
export function shareAnId(one: Progress, other: Progress): boolean {
  const ids = new Set(idsOf(one));
  return idsOf(other).some((id) => ids.has(id));
}

/** Guesses have no time. Whoever guesses again has seen the result, so a wrong guess was probably the first. */
export function likelyFirstGuess(one: Guess, other: Guess): Guess {
  const result = one.result ?? other.result;
  const rank = (each: Guess): string =>
    `${Number(each.chosen === (each.result ?? result))} ${each.chosen} ${each.result ?? result}`;
  const first = rank(one) <= rank(other) ? one : other;
  return { ...first, result: first.result ?? result };
}

/** Combines guesses by their questions. */
export function mergeGuesses(
  entries: readonly (readonly [question: string, guess: Guess])[],
  choose: (one: Guess, other: Guess) => Guess,
): Progress['guesses'] {
  const merged = new Map<string, Guess>();
  for (const [question, next] of entries) {
    const known = merged.get(question);
    merged.set(question, known ? choose(known, next) : next);
  }
  return Object.fromEntries(merged);
}

/**
 * Counts the parts of a task that was done before it was split, so that its lesson stays finished.
 * Whoever has done one of the parts has the newer lesson, and still does those that follow the task.
 */
export function withSplitTasks<P extends Progress>(progress: P): P {
  const { done, helped } = progress;
  const partsOf = (keys: readonly string[]): readonly string[] =>
    Object.entries(SPLIT_TASKS).flatMap(([whole, parts]) =>
      keys.includes(whole) && !parts.some((part) => done.includes(part)) ? parts : [],
    );
  return {
    ...progress,
    done: [...done, ...partsOf(done)],
    helped: [...helped, ...partsOf(helped)],
  };
}

/** A whole progress, which has a name, brings its edition along. Other tasks were done just now. */
function mergedEdition(own: Progress, given: Partial<Progress>): number | undefined {
  if (!given.done?.some((task) => !own.done.includes(task))) return own.edition;
  const edition = given.name === undefined ? EDITION : given.edition;
  return own.done.length > 0 && edition !== undefined ? own.edition : edition;
}

/** Returns the progress of both, with the tasks and IDs of either. A learner who moves to a new browser keeps the id. */
export function mergeProgress(own: Progress, given: Partial<Progress>): Progress {
  const added = v.parse(PROGRESS, given);
  const both = [own, added];
  const done = [...new Set(both.flatMap((p) => p.done))];
  const unaided = new Set(both.flatMap((p) => p.done.filter((key) => !p.helped.includes(key))));
  const exams = new Map(both.flatMap((p) => p.exams).map((e) => [e.begun, e]));
  const name = own.name || added.name;
  const id = (own.done.length === 0 && !haveDifferentNames(own, added) && added.id) || own.id;
  const otherIds = new Set(both.flatMap(idsOf).filter((other) => other !== id));
  return withSplitTasks({
    ...added,
    ...own,
    id,
    otherIds: otherIds.size > 0 ? [...otherIds] : undefined,
    name,
    edition: mergedEdition(own, given),
    done,
    helped: done.filter((key) => !unaided.has(key)),
    exams: [...exams.values()].sort((a, b) => b.begun - a.begun).slice(0, EXAMS_MAX),
    seen: [...new Set(both.flatMap((p) => p.seen))],
    place: own.place ?? added.place,
    guesses: mergeGuesses(
      both.flatMap((p) => Object.entries(p.guesses)),
      (first, later) => ({ ...later, ...first, result: first.result ?? later.result }),
    ),
  });
}

/** Returns the text of a progress file. */
export function writeProgress(progress: Progress, own: readonly Outline[] = []): string {
  const isBegun = (task: string): boolean =>
    progress.done.includes(task) || `lesson/${task}` in progress.guesses;
  const courses = own.filter(({ lessons }) => lessons.some(({ tasks }) => tasks.some(isBegun)));
  const content = { format: PROGRESS_FORMAT, ...progress, ...(courses.length > 0 && { courses }) };
  return `${JSON.stringify(content, undefined, 1)}\n`;
}

/** Returns whether a file is meant as a progress file, even if it is damaged. */
export function isProgressFile(name: string, text: string): boolean {
  return /\.json$/i.test(name) || /"format": *"kubarium-progress-/.test(text.slice(0, 200));
}
