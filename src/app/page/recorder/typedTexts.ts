import * as v from 'valibot';
import { LECTURE_LIMITS } from '../../../course/lessons/lecture/Lecture.ts';
import type { Problem } from '../../../course/lessons/readDocument.ts';
import { variablesIn } from '../../../course/lessons/variables.ts';
import { pointsOf, slideText } from './lectureSource.ts';
import type { SlideChange } from './operations.ts';
import { withChange } from './operations.ts';
import type { RecordedSlide, Recording } from './Recording.ts';

const TEXTS = v.object({
  title: v.string(),
  text: v.string(),
  notes: v.string(),
  prose: v.optional(v.string()),
  answerProse: v.optional(v.string()),
  points: v.exactOptional(v.string()),
  alt: v.exactOptional(v.string()),
  chapter: v.optional(v.string()),
  command: v.optional(v.string()),
  explanation: v.exactOptional(v.string()),
  options: v.exactOptional(v.array(v.string())),
});

/** The schema of the texts that were typed since a recording was last stored. */
export const TYPED_TEXTS = v.object({
  id: v.string(),
  /** The time of the document's version into which they were typed. */
  version: v.number(),
  title: v.string(),
  slides: v.record(v.string(), TEXTS),
});

/** The title of a recording, and the texts of some of its slides. */
export type TypedTexts = v.InferOutput<typeof TYPED_TEXTS>;

/** Returns the name of the text that a change edits, or undefined if it does anything else. */
export function typedField(slide: RecordedSlide, change: SlideChange): string | undefined {
  const [field = '', ...others] = Object.keys(change);
  if (others.length > 0 || !Object.hasOwn(TEXTS.entries, field)) return undefined;
  if (field === 'chapter' && [slide.chapter, change.chapter].includes(undefined)) return undefined;
  if (!('options' in change && change.options && 'options' in slide)) return field;
  if (change.options.length !== slide.options.length) return undefined;
  return `option ${change.options.findIndex((option, i) => option !== slide.options[i])}`;
}

/** Returns the texts of the slides with these ids. */
export function typedTexts(
  recording: Recording,
  ids: ReadonlySet<string>,
  version: number,
): TypedTexts {
  const edited = recording.slides.filter(({ id }) => ids.has(id));
  const slides = Object.fromEntries(edited.map((slide) => [slide.id, v.parse(TEXTS, slide)]));
  return { id: recording.id, version, title: recording.title, slides };
}

/** Puts typed texts back into their recording. */
export function withTypedTexts(recording: Recording, { title, slides }: TypedTexts): Recording {
  return Object.entries(slides).reduce((rest, [id, texts]) => withChange(rest, id, texts), {
    ...recording,
    title,
  });
}

/** Returns what `readLecture` would say about typed texts, without writing and reading the whole file. */
export function textProblem({ title, slides }: TypedTexts): Problem | undefined {
  const all = Object.values(slides);
  const required = [title, ...all.flatMap((texts) => [slideText(texts), texts.chapter])];
  if (required.some((text) => text?.trim() === '')) return { line: 0, code: 'empty', detail: '' };
  const counts = all.flatMap(({ points }) => (points === undefined ? [] : pointsOf(points).length));
  if (counts.some((count) => count < 1 || count > LECTURE_LIMITS.points))
    return { line: 0, code: 'points', detail: String(LECTURE_LIMITS.points) };
  const [detail] = all
    .flatMap(({ chapter: _, ...texts }) => Object.values(texts).flat())
    .flatMap((text) => variablesIn(text ?? ''));
  return detail === undefined ? undefined : { line: 0, code: 'chapterVariable', detail };
}
