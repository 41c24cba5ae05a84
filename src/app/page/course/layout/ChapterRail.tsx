import type { LucideIcon } from 'lucide-react';
import type { ComponentProps, ReactNode } from 'react';
import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import type { CourseChapter, Syllabus } from '../../../../course/lessons/course/Syllabus.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { useView } from '../../../base/stores/viewStore.ts';
import { turnToPage } from '../../curriculum/coursePage.ts';
import { LessonText } from '../../curriculum/LessonText.tsx';
import { CourseTitle } from './CourseTitle.tsx';
import './chapterRail.css';

interface RailProps extends ComponentProps<'ol'> {
  readonly course: Syllabus;
  readonly subtitle: ReactNode;
  readonly foot: ReactNode;
}

/** A course's title above its chapters. The other properties go to the list. */
export function ChapterRail({ course, subtitle, foot, ...list }: RailProps) {
  const { t } = useTranslation('coursePage');
  return (
    <nav className="course-rail flex-column" aria-label={t('chapters')}>
      <div className="course-name">
        <CourseTitle course={course} />
        <p data-id="course/summary">{subtitle}</p>
      </div>
      <ol {...list} className={`course-stops ${list.className ?? ''}`} />
      <div className="course-foot flex-wrap">{foot}</div>
    </nav>
  );
}

interface RowProps extends ComponentProps<'li'> {
  readonly chapter: Pick<CourseChapter, 'id' | 'part' | 'title'>;
  /** A chapter that is left out of the course has none. */
  readonly number: number | undefined;
  readonly isCurrent: boolean;
  /** `next` marks the chapter in which the learner continues. */
  readonly state?: 'done' | 'next' | undefined;
  readonly onChoose: () => void;
}

/** A chapter in the rail. Its children follow the title, outside the button. */
export function ChapterRow(props: RowProps) {
  const { chapter, number, isCurrent, state, onChoose, children, ...item } = props;
  const row = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const list = row.current?.closest('ol');
    if (!isCurrent || !list) return;
    // `scrollIntoView` would also scroll the host of an embed.
    const [own, room] = [row.current!.getBoundingClientRect(), list.getBoundingClientRect()];
    list.scrollTop += Math.max(0, own.bottom - room.bottom) + Math.min(0, own.top - room.top);
  }, [isCurrent]);
  return (
    <li data-state={number === undefined ? 'omitted' : state} {...item}>
      {chapter.part && (
        <p className="course-part subheading">
          <LessonText text={chapter.part} />
        </p>
      )}
      <div className={`course-stop flex-row ${isCurrent ? 'is-current' : ''}`} ref={row}>
        <Button
          look="plain"
          data-id={`chapter/${chapter.id}`}
          aria-current={isCurrent}
          onClick={onChoose}
        >
          <span className="course-disc centring">{number}</span> <LessonText text={chapter.title} />
        </Button>
        {children}
      </div>
    </li>
  );
}

interface SectionProps {
  readonly section: string;
  readonly icon: LucideIcon;
  /** By default, whether the page shows exactly this section. */
  readonly isCurrent?: boolean;
  readonly children: ReactNode;
}

/** A button in the rail's foot that opens a section. */
export function SectionButton({ section, icon, isCurrent, children }: SectionProps) {
  const isShown = useView((view) => view.section === section);
  return (
    <Button
      look="bare"
      icon={icon}
      data-id={`lessons/${section}`}
      aria-current={isCurrent ?? isShown}
      onClick={() => turnToPage(section)}
    >
      {children}
    </Button>
  );
}
