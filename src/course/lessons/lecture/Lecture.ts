import * as v from 'valibot';
import { isKnownVersion } from '../../../engine/api/oldNumbers.ts';
import { PARTS } from '../Lesson.ts';
import { checkNodes } from '../startConfig.ts';
import { evidence } from './evidence.ts';
import { between, whole } from './ranges.ts';
import { drawing, part, PROGRAMS, scenic } from './picture.ts';
import { MOMENT, TIMED_ACTION } from './timed/TimedAction.ts';

// The schema of a lecture file, as `docs/writing-lectures.md` describes it.

const { id, words, scalar, language, text, seconds, step: untimed, check, start, list } = PARTS;

/** The most chapters of a lecture, steps of a chapter, actions of a step, options of a question, and points of a list. */
export const LECTURE_LIMITS = { chapters: 200, steps: 200, actions: 2000, options: 4, points: 6 };

const action = v.lazy((input) => (input && Object.hasOwn(input, 'at') ? TIMED_ACTION : untimed));

const hop = v.picklist([
  'request',
  'check',
  'store',
  'append',
  'commit',
  'answer',
  'watch',
  'create',
  'bind',
  'assign',
  'pull',
  'start',
  'running',
  'event',
  'stop',
  'exit',
  'relay',
  'fault',
  'packet',
  'rejection',
  'failure',
]);

const paragraphs = list(text, 1);
const fileByLanguage = v.pipe(v.record(language, id), v.minEntries(1, 'empty'));

const figure = v.strictObject({
  file: v.lazy((input) => (typeof input === 'object' && input ? fileByLanguage : id)),
  alt: text,
});

const HTTPS = 'expected https://…';
const url = v.pipe(v.string(), v.regex(/^https:\/\/\S+$/, HTTPS), v.url(HTTPS));
const urlByLanguage = v.pipe(v.record(language, url), v.minEntries(1, 'empty'));

const webPage = v.strictObject({
  text,
  url: v.lazy((input) => (typeof input === 'object' && input ? urlByLanguage : url)),
});

const common = {
  id,
  text,
  takes: v.optional(seconds, '1m'),
  /** What a reader gets below the headline. Read it through `prose.ts`. */
  prose: v.optional(v.lazy((input) => (Array.isArray(input) ? paragraphs : text))),
  notes: v.optional(text),
  ask: v.optional(text),
};

const acting = {
  let: v.optional(v.record(v.string(), check), {}),
  do: v.optional(between(action, 0, LECTURE_LIMITS.actions), []),
  at: v.optional(MOMENT),
  until: v.optional(check),
  within: v.optional(seconds, '60s'),
  ...evidence,
};

const pictured = { ...common, ...acting, ...drawing };

const MEASURES = ['working', 'receivers', 'survives', 'retries', 'fastest'];
const measure = v.pipe(
  v.strictObject({
    working: v.optional(v.picklist(PROGRAMS)),
    receivers: v.optional(v.picklist(PROGRAMS)),
    survives: v.optional(whole(1, 6)),
    retries: v.optional(words),
    fastest: drawing.services,
  }),
  v.check((m) => Object.keys(m).length === 1, `oneOf ${MEASURES.join(', ')}`),
);

/** A line that is only shown, below the text. */
const command = v.optional(words);

/** What an article asks its reader to do to the live picture, when that is done, and what it shows. */
const task = v.strictObject({ text, until: check, after: text });

const step = v.variant('kind', [
  v.strictObject({
    kind: v.literal('title'),
    ...common,
    about: v.optional(text),
    figure: v.optional(figure),
  }),
  v.strictObject({ kind: v.literal('figure'), ...common, figure }),
  v.strictObject({
    kind: v.picklist(['tour', 'lab']),
    ...pictured,
    hop: v.optional(hop),
    command,
    try: v.optional(task),
  }),
  v.strictObject({ kind: v.literal('file'), ...pictured, file: words, try: v.optional(task) }),
  v.strictObject({
    kind: v.literal('question'),
    ...pictured,
    options: between(
      v.strictObject({ value: scalar, text: v.optional(text) }),
      2,
      LECTURE_LIMITS.options,
    ),
    observe: v.optional(check),
    measure: v.optional(measure),
    /** The value of the option that the teacher has marked. The cluster does not confirm it. */
    answer: v.optional(scalar),
    hop: v.optional(hop),
    after: v.optional(text),
    /** The prose that follows the answer. */
    explanation: v.optional(text),
  }),
  v.strictObject({
    kind: v.literal('do'),
    ...pictured,
    do: between(action, 1, LECTURE_LIMITS.actions),
    hops: v.optional(list(v.strictObject({ hop, text: v.optional(text) }))),
    after: v.optional(text),
  }),
  v.strictObject({
    kind: v.literal('scene'),
    ...common,
    ...acting,
    ...scenic,
    command,
  }),
  v.strictObject({
    kind: v.literal('experiment'),
    ...common,
    /** The name of one of the lecture's files, or else the id of a built-in experiment. */
    experiment: id,
    /** The values with which its controls begin. */
    values: v.optional(v.record(v.string(), scalar)),
    /** The class votes on the experiment's prediction before it sees the result. */
    predict: v.optional(v.boolean()),
  }),
  v.strictObject({
    kind: v.literal('recap'),
    ...common,
    points: between(text, 1, LECTURE_LIMITS.points),
    /** The earlier step whose picture an article shows again. */
    recalls: v.optional(id),
    link: v.optional(v.pipe(v.string(), v.regex(/^[?#]\S+$/, 'expected ?lesson=…'))),
    reading: v.optional(between(webPage, 1, LECTURE_LIMITS.points)),
  }),
]);

const chapter = v.strictObject({
  title: text,
  start: v.optional(v.pipe(v.omit(start, ['pace']), checkNodes()), {}),
  recorded: v.optional(
    v.strictObject({
      engine: scalar,
      version: v.optional(
        v.pipe(v.string(), v.check(isKnownVersion, 'expected a supported version of Kubernetes')),
      ),
      // Only earlier releases have written these two.
      strictFrom: v.optional(whole(0, Number.MAX_SAFE_INTEGER)),
      webhooksFrom: v.optional(whole(0, Number.MAX_SAFE_INTEGER)),
      /** The colors that workloads had on the teacher's page, by `namespace/name`. */
      hues: v.optional(v.record(v.string(), whole(1, 6))),
    }),
  ),
  parts: v.optional(list(part), [...PROGRAMS]),
  steps: between(step, 1, LECTURE_LIMITS.steps),
});

const section = v.strictObject({ title: text, steps: between(id, 1, LECTURE_LIMITS.steps) });

/** The schema of one step. */
export const LECTURE_STEP = step;

/** The schema of a lecture file. */
export const LECTURE = v.strictObject({
  id,
  title: text,
  language: v.optional(language, 'en'),
  about: v.optional(text),
  /** The chapters that the audience sees, if they differ from `chapters`. Read it through `outline.ts`. */
  order: v.optional(between(section, 1, LECTURE_LIMITS.chapters)),
  chapters: between(chapter, 1, LECTURE_LIMITS.chapters),
  files: v.optional(v.record(id, v.string()), {}),
});

/** A lecture with its defaults filled in. Durations are seconds. */
export type Lecture = v.InferOutput<typeof LECTURE>;
/** One run of one cluster, with its steps in the order of time. */
export type Chapter = v.InferOutput<typeof chapter>;
/** One step of a lecture. */
export type LectureStep = v.InferOutput<typeof step>;
/** A step that draws a view. */
export type PicturedStep = Extract<LectureStep, { view: string }>;
/** A step of one kind. */
export type StepOf<K extends LectureStep['kind']> = Extract<LectureStep, { kind: K }>;
/** A still image among a lecture's files, with its alternative text. */
export type LectureFigure = v.InferOutput<typeof figure>;
/** The `try` of a step. */
export type ReaderTask = v.InferOutput<typeof task>;
/** The name by which a step chooses a hop. */
export type HopName = v.InferOutput<typeof hop>;
/** A fact of the engine that answers a question. */
export type Measure = v.InferOutput<typeof measure>;
/** A step that runs on its chapter's cluster. */
export type ActingStep = Extract<LectureStep, { do: unknown }>;
