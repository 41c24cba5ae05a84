import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { countGuesses } from '../../../../course/lessons/class/countGuesses.ts';
import type { CourseChapter } from '../../../../course/lessons/course/Syllabus.ts';
import { PHASES } from '../../../../course/lessons/course/Syllabus.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { turnToPage } from '../../curriculum/coursePage.ts';
import { LessonText } from '../../curriculum/LessonText.tsx';
import { useStudents } from '../class/classStore.ts';
import { GuessBars } from '../class/GuessBars.tsx';

const QUESTIONS_MAX = 2;

function ChapterGuesses({ chapter }: { chapter: CourseChapter }) {
  const { t } = useTranslation('teach');
  const students = useStudents();
  const keys = new Set(PHASES.flatMap((phase) => chapter[phase]).map(({ key }) => key));
  const counts = countGuesses(students).filter(({ item }) => keys.has(item));
  if (students.length === 0)
    return (
      <Button look="link" onClick={() => turnToPage('class')}>
        {t('guesses.add')}
      </Button>
    );
  return (
    <>
      <h3>{t('guesses', { count: students.length })}</h3>
      {counts.length === 0 && <p className="dim">{t('guesses.none')}</p>}
      <ol className="spaced">
        {counts.slice(0, QUESTIONS_MAX).map((count) => (
          <GuessBars key={count.key} count={count} />
        ))}
      </ol>
    </>
  );
}

/** What students tend to get wrong, and what this class guessed. It starts folded, since the page may be projected. */
export function Misconceptions({ chapter }: { chapter: CourseChapter }) {
  const { t } = useTranslation('teach');
  const [isOpen, setOpen] = useState(false);
  return (
    <section className="teach-misconceptions surface spaced" data-id="teach/misconceptions">
      <div className="flex-spread">
        <h3>{t('misconceptions')}</h3>
        <Button look="link" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          {t(isOpen ? 'hide' : 'show')}
        </Button>
      </div>
      {isOpen ? (
        <>
          <ul>
            {[...chapter.misconceptions.entries()].map(([i, text]) => (
              <li key={i}>
                “<LessonText text={text} />”
              </li>
            ))}
          </ul>
          <ChapterGuesses chapter={chapter} />
        </>
      ) : (
        <p className="dim">{t('folded')}</p>
      )}
    </section>
  );
}
