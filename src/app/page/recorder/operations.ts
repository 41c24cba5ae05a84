import { retakenEvidence } from './evidence/retakenEvidence.ts';
import type { RecordedSlide, Recording, Take } from './Recording.ts';
import { hasMoment, runOf } from './Recording.ts';

// Each operation returns a new recording, in which unchanged slides and runs are the same objects.

type Without<Slide, Key extends string> = Slide extends unknown ? Omit<Slide, Key> : never;

/** A slide before it has its place. */
export type NewSlide = Without<RecordedSlide, 'id' | 'notes' | 'chapter'>;

/** The fields of a slide that can be edited. Only a retake changes its moment. */
export type SlideChange = Partial<Without<RecordedSlide, 'id' | 'kind' | 'run' | 'at' | 'history'>>;

/** Replaces the slides, and drops the runs that none of them shows. */
function withSlides(recording: Recording, slides: RecordedSlide[]): Recording {
  const used = new Set(slides.filter(hasMoment).map(({ run }) => run));
  return { ...recording, slides, runs: recording.runs.filter(({ id }) => used.has(id)) };
}

/** Takes a slide out. If it began a chapter, the chapter's next slide does so now. */
function removed(slides: readonly RecordedSlide[], index: number): RecordedSlide[] {
  const [{ chapter }, next] = [slides[index]!, slides[index + 1]];
  return chapter !== undefined && next && next.chapter === undefined
    ? slides.toSpliced(index, 2, { ...next, chapter })
    : slides.toSpliced(index, 1);
}

/** Puts a slide in. Between two chapters it ends the first one, unless it `joinsNext`. */
function inserted(
  slides: readonly RecordedSlide[],
  slide: RecordedSlide,
  index: number,
  joinsNext = index === 0,
): RecordedSlide[] {
  const next = slides[index];
  if (!joinsNext || next?.chapter === undefined)
    return slides.toSpliced(index, 0, { ...slide, chapter: undefined });
  const { chapter, ...second } = next;
  return slides.toSpliced(index, 1, { ...slide, chapter }, second);
}

function indexOf({ slides }: Recording, id: string): number {
  return slides.findIndex((slide) => slide.id === id);
}

/** Stores the run of a take, for the slide that is added next. */
export function withRun(recording: Recording, { run }: Take): Recording {
  const others = recording.runs.filter(({ id }) => id !== run.id);
  return { ...recording, runs: [...others, run].sort((a, b) => a.id - b.id) };
}

/** Returns the id of the slide that was added last. */
export function newestId({ added }: Pick<Recording, 'added'>): string {
  return `slide-${added}`;
}

/** Adds a slide at an index, or at the end. */
export function withNewSlide(recording: Recording, slide: NewSlide, index = Infinity): Recording {
  const added = recording.added + 1;
  const whole = { notes: '', ...slide, id: newestId({ added }) };
  return { ...recording, added, slides: inserted(recording.slides, whole, index) };
}

/** Adds a copy of a slide after it, or after another one. */
export function withCopy(recording: Recording, id: string, after = id): Recording {
  const index = indexOf(recording, id);
  return index < 0
    ? recording
    : withNewSlide(recording, recording.slides[index]!, indexOf(recording, after) + 1);
}

/** Returns the title of the chapter that the slide before an index is in. */
function chapterBefore(slides: readonly RecordedSlide[], index: number): string | undefined {
  return slides.slice(0, index).findLast(({ chapter }) => chapter !== undefined)?.chapter;
}

/** Moves a chapter of one slide. A chapter that it interrupts continues after it, and is rejoined when it leaves. */
function movedChapter(slides: readonly RecordedSlide[], from: number, to: number): RecordedSlide[] {
  const rest = slides.toSpliced(from, 1);
  const left = rest[from];
  if (left && left.chapter === chapterBefore(rest, from))
    rest[from] = { ...left, chapter: undefined };
  const next = rest[to];
  if (next && next.chapter === undefined) rest[to] = { ...next, chapter: chapterBefore(rest, to) };
  return rest.toSpliced(to, 0, slides[from]!);
}

/** Moves a slide to an index. It joins the chapter of the slide that was there, unless it is a whole chapter. */
export function withMove(recording: Recording, id: string, index: number): Recording {
  const { slides } = recording;
  const [from, to] = [indexOf(recording, id), Math.max(0, Math.min(index, slides.length - 1))];
  if (from < 0 || from === to) return recording;
  if (slides.slice(from, from + 2).every(({ chapter }) => chapter !== undefined))
    return { ...recording, slides: movedChapter(slides, from, to) };
  return { ...recording, slides: inserted(removed(slides, from), slides[from]!, to, to < from) };
}

/** Deletes a slide. */
export function withoutSlide(recording: Recording, id: string): Recording {
  const index = indexOf(recording, id);
  return index < 0 ? recording : withSlides(recording, removed(recording.slides, index));
}

/** Changes fields of a slide. `chapter` starts or renames a chapter, and undefined removes its start. */
export function withChange(recording: Recording, id: string, change: SlideChange): Recording {
  const { slides } = recording;
  const index = indexOf(recording, id);
  if (index < 0) return recording;
  return { ...recording, slides: slides.with(index, { ...slides[index]!, ...change }) };
}

/** Gives a slide another moment. It keeps its id, its place and every text that the teacher wrote. */
export function withRetake(recording: Recording, id: string, take: Take): Recording {
  const index = indexOf(recording, id);
  const before = recording.slides[index];
  if (!before || !hasMoment(before)) return recording;
  const slide = { ...before, thumbnail: undefined, bareThumbnail: undefined, ...take.moment };
  if (slide.evidence) slide.evidence = retakenEvidence(recording, before, take);
  if (slide.kind === 'moment') {
    // Release 1.1.0 and files keep no proposal, but a proposed command is always a line of the run.
    const wasRun = runOf(recording, before).actions.some(
      ({ script }) => script && script.text === slide.command,
    );
    if (!slide.proposed && wasRun) slide.command = take.proposed.command;
    for (const field of ['title', 'text', 'command'] as const)
      if (slide[field] === slide.proposed?.[field]) slide[field] = take.proposed[field];
    // The teacher may have cleared one text, and the new proposal may lack the other.
    if (!(slide.title + slide.text).trim()) slide.text = take.proposed.text || take.proposed.title;
    slide.proposed = take.proposed;
  }
  return withSlides(withRun(recording, take), recording.slides.with(index, slide));
}
