import type { Text } from '../../../course/lessons/Lesson.ts';
import type { LectureStep } from '../../../course/lessons/lecture/Lecture.ts';
import type { OutlineEntry } from '../../../course/lessons/lecture/outline.ts';
import { listedSlides } from '../../../course/lessons/lecture/outline.ts';
import { proseAt, sentenceAt } from '../../../course/lessons/lecture/prose.ts';
import { fill } from '../../../course/lessons/variables.ts';
import { commandsOf } from '../lectures/commandsOf.ts';
import type { Evidence } from '../lectures/evidence/Evidence.ts';
import type { Slide } from '../lectures/Slide.ts';
import { slideProse } from '../lectures/slideProse.ts';
import type { Place } from '../lectures/Walk.ts';

/** The part of an article that belongs to one slide. */
export interface Passage extends Place {
  /** `STEP.SLIDE`, as in a link. */
  readonly id: string;
  readonly written: LectureStep;
  /** Its slide, once the step has run. */
  readonly run: Slide | undefined;
  /** The slide's sentence, unless that is the caption of a beat or a hop. */
  readonly text: Text | undefined;
  readonly prose: Text | undefined;
  readonly isLastOfStep: boolean;
  readonly cards: readonly Evidence[];
}

/** More commands than these only prepare a picture. */
const COMMANDS_MAX = 2;

/** Each card appears once: with a question that is about it, or else at the end of its step. */
function cardsAt(step: LectureStep, slides: readonly Slide[], slide: number): readonly Evidence[] {
  // No card of a recorded step is pending, so it could reveal an observed answer.
  const canAsk = step.kind === 'question' && (step.at === undefined || step.answer !== undefined);
  return (slides[slide]?.evidence ?? []).filter((_, index) => {
    const isAskedAbout = canAsk && !slides[0]!.evidence?.[index]?.isPending;
    return slide === (isAskedAbout ? 0 : slides.length - 1);
  });
}

/** Returns all passages of a lecture. A run adds those of the beats and hops that a step does not list. */
export function passagesOf(
  outline: readonly OutlineEntry[],
  rehearsed: ReadonlyMap<string, readonly Slide[]> | undefined,
): readonly Passage[] {
  return outline.flatMap((entry, step) => {
    const slides = rehearsed?.get(entry.step.id) ?? [];
    const written = slides[0]?.step ?? entry.step;
    const hasRun = slides.length > 0 && slides[0]!.error === undefined;
    const length = hasRun ? slides.length : listedSlides(written);
    const prose = hasRun && slideProse(written, slides);
    return Array.from({ length }, (_, slide) => ({
      id: `${written.id}.${slide + 1}`,
      step,
      slide,
      written,
      run: slides[slide] ?? slides.at(-1),
      text: sentenceAt(written, slide, slide === length - 1),
      prose: prose ? prose[slide] : proseAt(written, slide),
      isLastOfStep: slide === length - 1,
      cards: cardsAt(written, slides, slide),
    }));
  });
}

/** Returns the commands that a passage quotes. Those of a question come with its answer. */
export function quotedCommands({ written, slide, run }: Passage): readonly string[] {
  const vars = run?.vars ?? {};
  if (!('do' in written) || slide !== (written.kind === 'question' ? 1 : 0)) return [];
  if ('command' in written && written.command) return [fill(written.command, vars)];
  const commands = commandsOf(written, { vars });
  if (written.kind === 'do') return commands;
  const isAboutThem = written.kind === 'scene' || written.kind === 'question';
  return isAboutThem && written.at === undefined && commands.length <= COMMANDS_MAX ? commands : [];
}

/** Returns the still image of a passage. */
export function figureOf({ written }: Passage) {
  return 'figure' in written ? written.figure : undefined;
}

/** Returns what a passage asks its reader to do. */
export function taskOf({ written }: Pick<Passage, 'written'>) {
  return 'try' in written ? written.try : undefined;
}

function hasPicture(passage: Passage): boolean {
  return figureOf(passage) !== undefined || !['title', 'recap'].includes(passage.written.kind);
}

/** Returns the passage whose picture is shown. A plain title borrows the next one, and a list the one that it recalls, the cover or the last one. */
export function picturedBy(passages: readonly Passage[], index: number): Passage | undefined {
  const { written } = passages[index]!;
  const id = written.kind === 'recap' && written.recalls;
  const recalled = passages.findLast((one) => one.written.id === id && hasPicture(one));
  if (recalled) return recalled;
  if (written.kind === 'recap' && figureOf(passages[0]!)) return passages[0];
  const earlier = passages.slice(0, index + 1).findLast(hasPicture);
  const later = passages.slice(index).find(hasPicture);
  return written.kind === 'title' ? (later ?? earlier) : (earlier ?? later);
}
