import { useId } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../base/kit/Button.tsx';
import { Dialog } from '../../base/kit/Dialog.tsx';
import { answerAboutCourse, COURSE_ANSWERS, useCourseQuestions } from '../curriculum/coursePage.ts';
import './versionDialog.css';

/** Asks what to do with another version of a saved course, and says what happens to the progress. */
export function VersionDialog() {
  const { t } = useTranslation('copies');
  const [question] = useCourseQuestions();
  const id = useId();
  if (!question) return null;
  const { name, original, advised } = question;
  return (
    <Dialog
      className="course-version"
      title={t('course.title')}
      about={t('course.about', { name, original })}
      onClose={() => void answerAboutCourse('mine')}
      onInteractOutside={(event) => event.preventDefault()}
    >
      {[...new Set([advised, ...COURSE_ANSWERS])].map((answer) => (
        <div key={answer} className="flex-wrap">
          <Button
            look={answer === advised ? 'primary' : 'outlined'}
            data-id={`course/version/${answer}`}
            aria-describedby={id + answer}
            onClick={() => void answerAboutCourse(answer)}
          >
            {t(`course.${answer}`)}
          </Button>
          <p id={id + answer}>{t(`course.${answer}.about`)}</p>
        </div>
      ))}
    </Dialog>
  );
}
