import type { LectureStep } from '../../../course/lessons/lecture/Lecture.ts';
import { LessonText } from '../curriculum/LessonText.tsx';
import { isRecorded } from './Deck.ts';
import type { Slide } from './Slide.ts';
import { slideProse } from './slideProse.ts';

interface Props {
  readonly step: LectureStep;
  readonly slides: readonly Slide[];
  /** The indexes of the slides whose prose is shown. */
  readonly chosen: readonly number[];
  readonly language: string;
}

/** The prose of some slides of a step, as paragraphs. */
export function StepProse({ step, slides, chosen, language }: Props) {
  const texts = slideProse(step, slides);
  return chosen.map(
    (i) =>
      texts[i] && (
        <p key={i} data-prose data-recorded={isRecorded(step) || undefined}>
          <LessonText text={texts[i]} vars={slides[i]!.vars} language={language} />
        </p>
      ),
  );
}
