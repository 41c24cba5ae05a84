import { useTranslation } from 'react-i18next';
import { secondsOf } from '../../../../lessons/lecture/outline.ts';
import { LessonText } from '../LessonText.tsx';
import type { OpenLecture } from './lecturePlayer.ts';
import { moveToChapter } from './lecturePlayer.ts';

/** The chapters with the progress through them and the planned minute. A click jumps to a chapter. */
export function ChapterBar({ open }: { open: OpenLecture }) {
  const { t } = useTranslation('lecture');
  const { entry, outline, shown } = open;
  const { chapters, language } = entry.lecture;
  const { chapter, begins, step } = outline[shown?.step ?? 0]!;
  const now = begins + (shown ? (step.takes * (shown.slide + 1)) / shown.slides.length : 0);
  return (
    <nav className="chapter-bar" aria-label={t('chapters')}>
      {[...chapters.entries()].map(([i, one]) => {
        const seconds = secondsOf([one]) || 1;
        const share = Math.max(0, Math.min(1, (now - secondsOf(chapters.slice(0, i))) / seconds));
        return (
          <button
            key={i}
            type="button"
            aria-current={i === chapter ? 'step' : undefined}
            data-id={`chapter/${i + 1}`}
            onClick={() => moveToChapter(i)}
          >
            <i>
              <i style={{ width: `${share * 100}%` }} />
            </i>
            <LessonText text={one.title} language={language} />
          </button>
        );
      })}
      <span title={t('planned')}>{t('minutes', { minutes: Math.floor(begins / 60) })}</span>
    </nav>
  );
}
