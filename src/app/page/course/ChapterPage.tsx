import { Presentation } from 'lucide-react';
import { useId } from 'react';
import { useTranslation } from 'react-i18next';
import {
  classItems,
  isChapterDone,
  isItemDone,
  mainItems,
} from '../../../course/lessons/course/itinerary.ts';
import type { CourseChapter, Phase, Syllabus } from '../../../course/lessons/course/Syllabus.ts';
import { MAIN_PHASES, PHASES } from '../../../course/lessons/course/Syllabus.ts';
import { Button } from '../../base/kit/Button.tsx';
import { ItemLink } from '../curriculum/bar/ItemLink.tsx';
import { openItem, itemUrl } from '../curriculum/bar/openItem.ts';
import { turnToPage } from '../curriculum/coursePage.ts';
import { LessonText } from '../curriculum/LessonText.tsx';
import { useProgress } from '../curriculum/progress.ts';
import { Cover } from './Cover.tsx';
import { ItemList } from './ItemList.tsx';
import { ChapterHero, HeroButton } from './layout/ChapterHero.tsx';
import { PhaseColumns } from './layout/PhaseColumns.tsx';
import type { MainAction } from './mainAction.ts';
import { mainAction } from './mainAction.ts';
import { presentChapter } from './presentChapter.ts';
import { Wire } from './Wire.tsx';
import { useExpectedMove } from '../curriculum/bar/useExpectedMove.ts';
import './chapterPage.css';

/** The estimate for an item that states no duration. */
const USUAL_MINUTES = 3;

interface Props {
  readonly course: Syllabus;
  readonly chapter: CourseChapter;
}

function estimatedMinutes(chapter: CourseChapter): number {
  const total = mainItems(chapter).reduce((sum, { minutes = USUAL_MINUTES }) => sum + minutes, 0);
  return Math.ceil(total / 5) * 5;
}

function DestinationText({ course, chapter, to }: Props & Required<Pick<MainAction, 'to'>>) {
  const { t } = useTranslation('coursePage');
  const { kind, minutes, title } = to.item;
  const phase = PHASES.find((name) => to.chapter[name].includes(to.item))!;
  const facts = [
    to.chapter !== chapter && t('chapter', { number: course.chapters.indexOf(to.chapter) + 1 }),
    kind !== 'lecture' && t(`phase.${phase}`),
    minutes && t(kind === 'lecture' ? 'reading' : 'lessons:minutes', { minutes }),
  ];
  return (
    <>
      <b>
        <LessonText text={title} />
      </b>{' '}
      {facts.filter(Boolean).join(' · ')}
    </>
  );
}

function MainButton({ course, chapter, label, to }: Props & MainAction) {
  const { t } = useTranslation('coursePage');
  useExpectedMove(to && itemUrl(to.item));
  const id = useId();
  return (
    <>
      <HeroButton
        data-id="course/start"
        aria-describedby={id}
        onClick={() => (to ? void openItem(course, to.chapter, to.item) : turnToPage('test'))}
      >
        {t(label)}
      </HeroButton>
      <p className="course-destination" id={id}>
        {to ? <DestinationText course={course} chapter={chapter} to={to} /> : t('complete')}
      </p>
    </>
  );
}

/** Lets those who know containers pass over the lecture about them. */
function Shortcut({ course, chapter }: Props) {
  const { t } = useTranslation('coursePage');
  const item = chapter.practice.find(({ key }) => key === 'lesson/first-pod');
  const isDone = useProgress((progress) => item && isItemDone(item, progress));
  if (!item || isDone) return null;
  return (
    <p className="course-more course-shortcut">
      <b>{t('shortcut')}</b>
      <ItemLink course={course} chapter={chapter} item={item} data-id="course/shortcut">
        {t('shortcut.link')}
      </ItemLink>
    </p>
  );
}

/** A chapter as a learner sees it: its question, one filled button, and its items by phase. */
export function ChapterPage({ course, chapter }: Props) {
  const { t } = useTranslation('coursePage');
  const progress = useProgress();
  const action = mainAction(course, chapter, progress);
  const next = action?.to?.chapter === chapter ? action.to.item : undefined;
  const phases = MAIN_PHASES.filter((phase) => chapter[phase].length > 0);
  const minutes = estimatedMinutes(chapter);
  const stateOf = (phase: Phase) => {
    const items = chapter[phase].filter((item) => !item.isUnavailable);
    if (next && items.includes(next)) return 'next';
    return items.length > 0 && items.every((item) => isItemDone(item, progress))
      ? 'done'
      : undefined;
  };
  const list = (phase: Phase, room: number) => (
    <ItemList course={course} chapter={chapter} phase={phase} next={next} room={room} />
  );
  return (
    <div className="course-chapter-page flex-column">
      <ChapterHero
        chapter={chapter}
        number={course.chapters.indexOf(chapter) + 1}
        kicker={
          isChapterDone(chapter, progress)
            ? t('lessons:isDone')
            : minutes > 0 && t('duration', { minutes })
        }
        aside={<Cover course={course} chapter={chapter} />}
      >
        {action ? <MainButton course={course} chapter={chapter} {...action} /> : t('empty')}
        {classItems(chapter).length > 0 && (
          <Button
            look="bare"
            icon={Presentation}
            data-id="course/present"
            onClick={() => presentChapter(course, chapter)}
          >
            {t('frame:present')}
          </Button>
        )}
      </ChapterHero>
      <PhaseColumns
        columns={phases.map((phase) => ({
          phase,
          subtitle: t(`about.${phase}`),
          state: stateOf(phase),
          content: list(phase, phases.length > 1 ? 4 : Infinity),
        }))}
      />
      {next?.key === 'lecture/chapter-why' && <Shortcut course={course} chapter={chapter} />}
      {chapter.optional.length > 0 && (
        <div className="course-more course-optional">
          <h3>{t('phase.optional')}</h3>
          {list('optional', 3)}
        </div>
      )}
      <Wire />
    </div>
  );
}
