import { Plus, Printer } from 'lucide-react';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { missingNeeds } from '../../../../course/lessons/class/courseEdits.ts';
import { classItems } from '../../../../course/lessons/course/itinerary.ts';
import type { CourseChapter, Syllabus } from '../../../../course/lessons/course/Syllabus.ts';
import { MAIN_PHASES } from '../../../../course/lessons/course/Syllabus.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { fetchClicked } from '../../../base/kit/fetchLate.ts';
import { plainTitle } from '../../../base/kit/plainTitle.ts';
import { linkOpened } from '../../../base/link/linkStore.ts';
import { BUILT_IN_COURSE } from '../../curriculum/builtInSyllabus.ts';
import { showProblems } from '../../curriculum/coursePage.ts';
import { className } from '../../lectures/class/className.ts';
import { labLink } from '../../lectures/class/courseLink.ts';
import { findClass } from '../../lectures/class/findClass.ts';
import { ChapterHero, HeroButton } from '../layout/ChapterHero.tsx';
import { PhaseColumns } from '../layout/PhaseColumns.tsx';
import { EditableItems } from './EditableItems.tsx';
import { includeChapter } from './includeChapter.ts';
import { Misconceptions } from './Misconceptions.tsx';
import { ShareButton } from './ShareButton.tsx';

interface Props {
  readonly course: Syllabus;
  readonly chapter: CourseChapter;
}

/** Says what Present plays. */
function Plan({ course, chapter }: Props) {
  const { t, i18n } = useTranslation('teach');
  const [hasCode, setHasCode] = useState(true);
  useEffect(() => {
    void labLink(course, chapter).then((link) => setHasCode(link !== undefined));
  }, [course, chapter]);
  const kinds = classItems(chapter).map(({ kind }) => kind);
  if (kinds.length === 0) return t('plan.empty');
  const counted = (['lecture', 'experiment'] as const).flatMap((kind) => {
    const count = kinds.filter((other) => other === kind).length;
    return count > 0 ? t(`plan.${kind}`, { count }) : [];
  });
  const lab = kinds.includes('lesson') ? [t(hasCode ? 'plan.code' : 'plan.list')] : [];
  return t('plan', { parts: new Intl.ListFormat(i18n.language).format([...counted, ...lab]) });
}

function Actions({ course, chapter }: Props) {
  const { t } = useTranslation('teach');
  const [isBusy, setBusy] = useState(false);
  const isEmpty = classItems(chapter).length === 0;
  const play = async (how: 'openLecture' | 'printLecture'): Promise<void> => {
    if (isBusy) return;
    setBusy(true);
    const [found, player] = await Promise.all([
      fetchClicked(() => findClass(className(course.id, chapter.id))),
      fetchClicked(() => import('../../lectures/lecturePlayer.ts')),
      linkOpened,
    ]).finally(() => setBusy(false));
    if (found && 'value' in found) player?.[how](found.value);
    else if (found) showProblems(found);
  };
  return (
    <>
      <HeroButton
        data-id="teach/present"
        disabled={isEmpty}
        aria-disabled={isBusy}
        onClick={() => void play('openLecture')}
      >
        {t('present')}
      </HeroButton>
      <span className="teach-tools flex-wrap">
        <Button
          look="bare"
          icon={Printer}
          data-id="teach/handout"
          disabled={isEmpty}
          aria-disabled={isBusy}
          onClick={() => void play('printLecture')}
        >
          {t('handout')}
        </Button>
        <ShareButton course={course} chapter={chapter} />
      </span>
    </>
  );
}

/** A chapter as its teacher sees it. `chapters` includes the unticked ones. */
export function TeachChapter({
  course,
  chapters,
  id,
}: {
  course: Syllabus;
  chapters: readonly CourseChapter[];
  id: string;
}) {
  const { t } = useTranslation(['teach', 'coursePage']);
  const known = (wanted: string) =>
    [...chapters, ...BUILT_IN_COURSE.chapters].find((one) => one.id === wanted);
  const chapter = course.chapters.find((one) => one.id === id);
  if (!chapter)
    return (
      <ChapterHero chapter={known(id)!} number={undefined} kicker={t('omitted')} aside={null}>
        <HeroButton icon={Plus} onClick={() => includeChapter(known(id)!, true)}>
          {t('includeThis')}
        </HeroButton>
      </ChapterHero>
    );
  const phases = MAIN_PHASES.filter((phase) => phase !== 'build' || chapter.build.length > 0);
  const columns = phases.map((phase) => ({
    phase,
    subtitle: t(chapter[phase].length > 0 ? `time.${phase}` : 'emptyPhase'),
    content: <EditableItems course={course} list={{ chapter, phase }} />,
  }));
  return (
    <>
      <ChapterHero
        chapter={chapter}
        number={course.chapters.indexOf(chapter) + 1}
        kicker={t('oneHour')}
        about={<Plan course={course} chapter={chapter} />}
        aside={<Misconceptions chapter={chapter} />}
      >
        <Actions course={course} chapter={chapter} />
      </ChapterHero>
      {missingNeeds(course.chapters, chapter).map((needed) => (
        <p key={needed} className="teach-needs warning-note" data-id="teach/needs">
          {t(course.chapters.some((one) => one.id === needed) ? 'needs.later' : 'needs.absent', {
            title: plainTitle(known(needed)?.title ?? needed),
          })}
        </p>
      ))}
      <PhaseColumns columns={columns} />
      <details className="teach-optional course-more" data-id="phase/optional">
        <summary>
          <b>{t('coursePage:phase.optional')}</b>{' '}
          <span className="dim">{t('items', { count: chapter.optional.length })}</span>
        </summary>
        <EditableItems course={course} list={{ chapter, phase: 'optional' }} />
      </details>
    </>
  );
}
