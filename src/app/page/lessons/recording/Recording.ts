import * as v from 'valibot';
import { ACTION_RESULTS } from './evidence/SlideEvidence.ts';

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
  ...ACTION_RESULTS,
});

const slide = v.object({
  id: v.string(),
  at: v.number(),
  /** A hash of the cluster's configuration and its commands up to `at`. */
  history: v.string(),
  picture: fields,
  title: v.string(),
  text: v.string(),
  notes: v.string(),
  command: v.optional(v.string()),
  thumbnail: v.optional(v.pipe(v.string(), v.startsWith('data:image/'))),
});

const chapter = v.object({
  title: v.string(),
  start: fields,
  recorded: v.optional(fields),
  actions: v.array(action),
  slides: v.pipe(v.array(slide), v.nonEmpty()),
});

/** The schema of the lecture that is being recorded, as the browser stores it. */
export const RECORDING = v.object({
  id: v.string(),
  title: v.string(),
  language: v.string(),
  /** The number of slides that were ever added, so that links to a slide stay valid. */
  added: v.number(),
  chapters: v.array(chapter),
});

/** A lecture that is being recorded. Actions belong to chapters, so deleting a slide loses none. */
export type Recording = v.InferOutput<typeof RECORDING>;
/** Slides that share one history of one cluster. */
export type RecordedChapter = v.InferOutput<typeof chapter>;
/** A moment with its picture and texts. */
export type RecordedSlide = v.InferOutput<typeof slide>;
/** A script or a single command. */
export type RecordedAction = v.InferOutput<typeof action>;

/** Returns all slides in order. */
export function slidesOf({ chapters }: Recording): readonly RecordedSlide[] {
  return chapters.flatMap(({ slides }) => slides);
}

/** Changes a slide, or without `change` deletes it. */
export function withSlide(
  recording: Recording,
  id: string,
  change?: Partial<RecordedSlide>,
): Recording {
  const chapters = recording.chapters.map((one) => ({
    ...one,
    slides: one.slides.flatMap((s) => (s.id !== id ? s : change ? { ...s, ...change } : [])),
  }));
  return { ...recording, chapters: chapters.filter(({ slides }) => slides.length > 0) };
}

/** Returns a copy for students. It has its own id, so that opening it never replaces the original. */
export function withoutNotes(recording: Recording): Recording {
  const copy = { ...recording, id: `${recording.id}-slides` };
  return slidesOf(recording).reduce((rest, { id }) => withSlide(rest, id, { notes: '' }), copy);
}
