import * as v from 'valibot';
import { PARTS } from '../Lesson.ts';
import { checkNodes } from '../startConfig.ts';
import { between, whole } from './ranges.ts';
import { drawing, part, PROGRAMS, scenic } from './picture.ts';

// The schema of a lecture file, as `docs/writing-lectures.md` describes it.

const { id, words, scalar, language, text, seconds, step: action, check, start, list } = PARTS;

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
]);

const common = {
  id,
  text,
  takes: v.optional(seconds, '1m'),
  notes: v.optional(text),
  ask: v.optional(text),
};

const acting = {
  let: v.optional(v.record(v.string(), check), {}),
  do: v.optional(list(action), []),
  until: v.optional(check),
  within: v.optional(seconds, '60s'),
};

const pictured = { ...common, ...acting, ...drawing };

const MEASURES = ['working', 'receivers', 'survives', 'retries'];
const measure = v.pipe(
  v.strictObject({
    working: v.optional(v.picklist(PROGRAMS)),
    receivers: v.optional(v.picklist(PROGRAMS)),
    survives: v.optional(whole(1, 6)),
    retries: v.optional(words),
  }),
  v.check((m) => Object.keys(m).length === 1, `oneOf ${MEASURES.join(', ')}`),
);

const step = v.variant('kind', [
  v.strictObject({ kind: v.literal('title'), ...common, about: v.optional(text) }),
  v.strictObject({ kind: v.picklist(['tour', 'lab']), ...pictured, hop: v.optional(hop) }),
  v.strictObject({ kind: v.literal('file'), ...pictured, file: words }),
  v.strictObject({
    kind: v.literal('question'),
    ...pictured,
    options: between(v.strictObject({ value: scalar, text: v.optional(text) }), 2, 3),
    observe: v.optional(check),
    measure: v.optional(measure),
    hop: v.optional(hop),
    after: v.optional(text),
  }),
  v.strictObject({
    kind: v.literal('do'),
    ...pictured,
    do: list(action, 1),
    hops: v.optional(list(v.strictObject({ hop, text: v.optional(text) }))),
    after: v.optional(text),
  }),
  v.strictObject({
    kind: v.literal('scene'),
    ...common,
    ...acting,
    ...scenic,
  }),
  v.strictObject({
    kind: v.literal('recap'),
    ...common,
    points: between(text, 1, 6),
    link: v.optional(v.pipe(v.string(), v.regex(/^[?#]\S+$/, 'expected ?lesson=…'))),
  }),
]);

const chapter = v.strictObject({
  title: text,
  start: v.optional(v.pipe(v.omit(start, ['pace']), checkNodes()), {}),
  parts: v.optional(list(part), [...PROGRAMS]),
  steps: list(step, 1),
});

/** The schema of a lecture file. */
export const LECTURE = v.strictObject({
  id,
  title: text,
  language: v.optional(language, 'en'),
  about: v.optional(text),
  chapters: between(chapter, 1, 12),
  files: v.optional(v.record(id, v.string()), {}),
});

/** A lecture with its defaults filled in. Durations are seconds. */
export type Lecture = v.InferOutput<typeof LECTURE>;
/** Steps that run on one cluster. */
export type Chapter = v.InferOutput<typeof chapter>;
/** One step of a lecture. */
export type LectureStep = v.InferOutput<typeof step>;
/** A step that draws a view. */
export type PicturedStep = Extract<LectureStep, { view: string }>;
/** A step of one kind. */
export type StepOf<K extends LectureStep['kind']> = Extract<LectureStep, { kind: K }>;
/** The name by which a step chooses a hop. */
export type HopName = v.InferOutput<typeof hop>;
/** A fact of the engine that answers a question. */
export type Measure = v.InferOutput<typeof measure>;
