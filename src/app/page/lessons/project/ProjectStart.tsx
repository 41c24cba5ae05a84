import { useTranslation } from 'react-i18next';
import type { TaskStatus } from '../../../../lessons/Attempt.ts';
import { excerpt } from '../../../../lessons/findings.ts';
import type { Lesson } from '../../../../lessons/Lesson.ts';
import { hasText, referenceFiles, setProjectFiles } from '../../../../lessons/project.ts';
import type { StartFailure } from '../../../../lessons/startProject.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { Verbatim } from '../../../base/kit/Verbatim.tsx';
import { EDITOR_FILES } from '../../../panels/terminal/editorFiles.ts';
import type { Entry } from '../../curriculum/catalogue.ts';
import { LessonText } from '../../curriculum/LessonText.tsx';
import { checkLabel, foundOf } from '../conditionTexts.ts';
import { dismissStartFailure } from '../player.ts';
import { usePlayer } from '../playerStore.ts';
import { resetToReference } from '../resetTask.ts';
import { keepingFocus } from '../task/keepingFocus.ts';
import { carriedFiles, savedFiles } from './savedProject.ts';
import './project.css';

function Reason({ lesson, failure }: { lesson: Lesson; failure: StartFailure }) {
  const { t } = useTranslation('lessons');
  if ('rejection' in failure) {
    const errors = failure.rejection.split('\n').filter((line) => !/^\$ | created$/.test(line));
    return <Verbatim className="code-block">{errors.join('\n')}</Verbatim>;
  }
  const check = lesson.start.check![failure.check]!;
  return (
    <p>
      <LessonText text={checkLabel(check, t)} language={lesson.language} />{' '}
      <span className="task-found">
        <b>{t('condition.now')}</b>{' '}
        <LessonText
          text={foundOf(check, failure.result, t)}
          vars={{ value: excerpt(failure.result.value ?? '') }}
          language={lesson.language}
        />
      </span>
    </p>
  );
}

/** Says which files a writing lesson has begun with, if that could surprise the learner. */
export function ProjectStart({ entry, status }: { entry: Entry; status: TaskStatus }) {
  const { t } = useTranslation('project');
  const { startFailure, undoReset } = usePlayer();
  const { lesson } = entry;
  if (status.index > 0 || status.phase !== 'open') return null;
  if (startFailure) {
    return (
      <div className="project-failure" role="alert" data-id="lesson/start-failure">
        <b>{t('rejection' in startFailure ? 'rejected' : 'unmet')}</b>
        <Reason lesson={lesson} failure={startFailure} />
        <div className="flex-wrap">
          {status.hasOwnFiles && (
            <Button look="primary" size="small" onClick={() => void keepingFocus(resetToReference)}>
              {t('useReference')}
            </Button>
          )}
          <Button size="small" onClick={() => void keepingFocus(dismissStartFailure)}>
            {t('keepMine')}
          </Button>
        </div>
      </div>
    );
  }
  const earlier = status.hasChanged || undoReset ? undefined : savedFiles(entry);
  if (earlier) {
    const open = (): void => setProjectFiles(EDITOR_FILES, lesson.project!, earlier);
    return (
      <p>
        <Button look="link" data-id="lesson/earlier-files" onClick={() => void keepingFocus(open)}>
          {t('openEarlier')}
        </Button>
      </p>
    );
  }
  const isReference =
    !status.hasOwnFiles && !carriedFiles(entry) && hasText(referenceFiles(lesson, 0));
  return isReference && <p className="dim">{t('reference')}</p>;
}
