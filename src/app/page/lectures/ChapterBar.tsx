import { useTranslation } from 'react-i18next';
import {
  lectureSections,
  secondsOf,
  slideNumber,
} from '../../../course/lessons/lecture/outline.ts';
import { plainTitle } from '../../base/kit/plainTitle.ts';
import { LessonText } from '../curriculum/LessonText.tsx';
import { Button } from '../../base/kit/Button.tsx';
import type { Deck, DrawnSlide } from './Deck.ts';
import { Controls } from '../../base/draw/Controls.tsx';

interface Props extends Deck {
  readonly shown: DrawnSlide['shown'] | undefined;
  readonly onChoose?: ((chapter: number) => void) | undefined;
}

/** The chapters with the progress through them and the slide's number. A saved picture names only its chapter. */
export function ChapterBar({ lecture, outline, shown, onChoose }: Props) {
  const { t } = useTranslation('lecture');
  const { language } = lecture;
  const chapters = lectureSections(lecture);
  const { section, begins, step } = outline[shown?.step ?? 0]!;
  const now = begins + (shown ? (step.takes * (shown.slide + 1)) / shown.slides.length : 0);
  const hasTitleSlide = outline[0]!.step.kind === 'title';
  return (
    <nav className="chapter-bar" aria-label={t('chapters')}>
      <Controls instead={<p>{plainTitle(chapters[section]!.title)}</p>}>
        {[...chapters.entries()].map(([i, one]) => {
          const seconds = secondsOf([one]) || 1;
          const share = Math.max(0, Math.min(1, (now - secondsOf(chapters.slice(0, i))) / seconds));
          return (
            <Button
              key={i}
              look="plain"
              aria-current={i === section ? 'step' : undefined}
              data-id={`chapter/${i + 1}`}
              onClick={() => onChoose?.(i)}
            >
              <i>
                <i style={{ width: `${share * 100}%` }} />
              </i>
              <span>
                {i === 0 && !hasTitleSlide && `${plainTitle(lecture.title)} · `}
                <LessonText text={one.title} language={language} />
              </span>
            </Button>
          );
        })}
        <span title={t('number')} data-id="slide/number">
          <b>{shown && slideNumber(outline[shown.step]!, shown.slide)}</b> / {outline.at(-1)!.last}
        </span>
      </Controls>
    </nav>
  );
}
