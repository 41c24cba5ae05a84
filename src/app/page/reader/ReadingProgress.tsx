import { useTranslation } from 'react-i18next';
import type { Lecture } from '../../../course/lessons/lecture/Lecture.ts';
import { LessonText } from '../curriculum/LessonText.tsx';
import { minutesLeft } from './minutesLeft.ts';
import type { Passage } from './passages.ts';
import '../../base/kit/progressBar.css';

interface Props {
  readonly lecture: Lecture;
  /** The selected passage and all that follow it. */
  readonly left: readonly Passage[];
  readonly isAtEnd: boolean;
}

/** The line above an article's picture. */
export function ReadingProgress({ lecture: { title, language }, left, isAtEnd }: Props) {
  const { t } = useTranslation('reader');
  return (
    <>
      <b className="grow cut">
        <LessonText text={title} language={language} />
      </b>
      {!isAtEnd && t('left', { minutes: minutesLeft(left) })}
      <progress
        className="progress-bar"
        aria-label={t('progress')}
        value={left[0]!.step + 1}
        max={left.at(-1)!.step + 1}
      />
    </>
  );
}
