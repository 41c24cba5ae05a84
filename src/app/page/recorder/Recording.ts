import * as v from 'valibot';
import { ACTION_RESULTS, SLIDE_EVIDENCE } from './evidence/SlideEvidence.ts';

const fields = v.record(v.string(), v.unknown());

const action = v.object({
  /** The indexes of the run's commands that it sends, and the time of the first, µs. */
  commands: v.array(v.number()),
  at: v.number(),
  /** What the file says about it, apart from its script. */
  fields,
  script: v.optional(
    v.object({
      is: v.picklist(['line', 'manifest']),
      text: v.string(),
      namespace: v.string(),
      files: v.record(v.string(), v.string()),
    }),
  ),
  /** Its script was still running at the last slide, so the next one records it again. */
  isRunning: v.optional(v.boolean()),
  writesSecret: v.optional(v.boolean()),
  /** The files that this action's commands read. Is absent if these files are unknown. */
  reads: v.optional(v.array(v.object({ name: v.string(), by: v.optional(v.string()) }))),
  ...ACTION_RESULTS,
});

const run = v.object({
  id: v.number(),
  start: fields,
  recorded: v.optional(fields),
  actions: v.array(action),
});

const common = {
  id: v.string(),
  title: v.string(),
  text: v.string(),
  notes: v.string(),
  prose: v.optional(v.string()),
  /** The title of the chapter that begins with this slide. The first slide always has one. */
  chapter: v.optional(v.string()),
};

const image = v.optional(v.pipe(v.string(), v.startsWith('data:image/')));

const moment = v.object({
  /** The id of a run, and a time in it, µs. */
  run: v.number(),
  at: v.number(),
  /** A hash of the cluster's configuration and its commands up to `at`. */
  history: v.string(),
  picture: fields,
  evidence: v.optional(SLIDE_EVIDENCE),
  thumbnail: image,
  /** The thumbnail without its callouts, if it has any. */
  bareThumbnail: image,
});

const proposal = v.object({
  title: v.string(),
  text: v.string(),
  command: v.string(),
  /** The title and the text as a lecture has them, by language. */
  translations: v.optional(v.record(v.string(), v.string())),
});

const slide = v.variant('kind', [
  v.object({
    kind: v.literal('moment'),
    ...common,
    ...moment.entries,
    command: v.optional(v.string()),
    /** A text that differs from the proposed one is the teacher's own. */
    proposed: v.optional(proposal),
  }),
  v.object({
    kind: v.literal('question'),
    ...common,
    ...moment.entries,
    options: v.array(v.string()),
    /** The index of the option that the teacher has marked. */
    answer: v.number(),
    /** The step's `after`, which is on the slide, and its `explanation`, which is not. */
    explanation: v.string(),
    answerProse: v.optional(v.string()),
  }),
  v.object({ kind: v.literal('title'), ...common }),
  v.object({
    kind: v.literal('recap'),
    ...common,
    /** One point on each line. */
    points: v.string(),
  }),
  v.object({
    kind: v.literal('figure'),
    ...common,
    /** The content of its entry in the lecture's `files`. */
    image: v.string(),
    alt: v.string(),
  }),
  v.object({
    kind: v.literal('experiment'),
    ...common,
    experiment: v.string(),
    /** A copy of the experiment's file, unless it is built in. */
    source: v.optional(v.string()),
    values: v.optional(v.record(v.string(), v.string())),
  }),
]);

/** The schema of the lecture that is being recorded, as the browser stores it. */
export const RECORDING = v.object({
  id: v.string(),
  title: v.string(),
  language: v.string(),
  /** The number of slides that were ever added, so that links to a slide stay valid. */
  added: v.number(),
  runs: v.array(run),
  /** In the order of presentation. */
  slides: v.array(slide),
});

/** A lecture that is being recorded. Actions belong to runs, so no slide depends on another one. */
export type Recording = v.InferOutput<typeof RECORDING>;
/** One history of one cluster. */
export type RecordedRun = v.InferOutput<typeof run>;
/** A script or a single command. */
export type RecordedAction = v.InferOutput<typeof action>;
/** A slide of any kind. */
export type RecordedSlide = v.InferOutput<typeof slide>;
/** A time in a run, with its picture. */
export type RecordedMoment = v.InferOutput<typeof moment>;
/** A slide that shows a moment. */
export type MomentSlide = Extract<RecordedSlide, { run: number }>;

/** What was recorded for a slide. Its run is new, or replaces the one with the same id. */
export interface Take {
  readonly run: RecordedRun;
  readonly moment: RecordedMoment;
  readonly proposed: v.InferOutput<typeof proposal>;
}

/** Returns whether a slide shows a moment of a run. */
export function hasMoment(one: RecordedSlide): one is MomentSlide {
  return 'run' in one;
}

/** Returns the run that a moment belongs to. */
export function runOf({ runs }: Recording, one: RecordedMoment): RecordedRun {
  return runs.find(({ id }) => id === one.run)!;
}

/** Returns the time of a run's last slide, µs. */
export function endOf({ slides }: Recording, { id }: RecordedRun): number {
  return Math.max(...slides.map((one) => (hasMoment(one) && one.run === id ? one.at : 0)));
}

/** Returns the actions of a run that the lecture file contains. */
export function playedActions(recording: Recording, one: RecordedRun): readonly RecordedAction[] {
  const end = endOf(recording, one);
  return one.actions.filter(({ at }) => at <= end);
}

/** Returns the chapters that the audience sees. */
export function chaptersOf({ slides, title }: Recording) {
  const chapters: { readonly title: string; readonly slides: RecordedSlide[] }[] = [];
  for (const one of slides) {
    if (one.chapter !== undefined || chapters.length === 0)
      chapters.push({ title: one.chapter ?? title, slides: [] });
    chapters.at(-1)!.slides.push(one);
  }
  return chapters;
}
