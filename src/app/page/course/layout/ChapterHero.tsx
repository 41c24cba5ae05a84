import { Play } from 'lucide-react';
import type { ComponentProps, ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { CourseChapter } from '../../../../course/lessons/course/Syllabus.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { LessonText } from '../../curriculum/LessonText.tsx';
import './chapterHero.css';

interface Props {
  readonly chapter: Pick<CourseChapter, 'title' | 'question' | 'about'>;
  readonly number: number | undefined;
  /** Follows the chapter's number. */
  readonly kicker: ReactNode;
  /** Replaces the chapter's own description. */
  readonly about?: ReactNode;
  readonly aside: ReactNode;
  /** The main button, and what is beside it. */
  readonly children: ReactNode;
}

/** The question of a chapter with its main button. */
export function ChapterHero({ chapter, number, kicker, about, aside, children }: Props) {
  const { t } = useTranslation('coursePage');
  return (
    <div className="course-hero">
      <div>
        <p className="course-kicker">
          {number !== undefined && <b>{t('chapter', { number })}</b>}
          {number !== undefined && kicker ? ' · ' : ''}
          {kicker}
        </p>
        <h2 data-id="course/question">
          <LessonText text={chapter.question ?? chapter.title} />
        </h2>
        <p className="course-about">{about ?? <LessonText text={chapter.about} />}</p>
        <div className="course-actions flex-wrap">{children}</div>
      </div>
      {aside}
    </div>
  );
}

/** The one filled button of the page. */
export function HeroButton(props: ComponentProps<typeof Button>) {
  return <Button look="plain" className="course-main-button" icon={Play} {...props} />;
}
