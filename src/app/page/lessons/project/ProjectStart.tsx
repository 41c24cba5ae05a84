import { useTranslation } from 'react-i18next';
import type { TaskStatus } from '../../../../course/lessons/Attempt.ts';
import { excerpt } from '../../../../course/lessons/findings.ts';
import type { Lesson } from '../../../../course/lessons/Lesson.ts';
import {
  hasText,
  isSameFolder,
  projectFiles,
  referenceFiles,
  setProjectFiles,
} from '../../../../course/lessons/project.ts';
import type { StartFailure } from '../../../../course/lessons/startProject.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { Verbatim } from '../../../base/kit/Verbatim.tsx';
import type { Entry } from '../../curriculum/catalogue.ts';
import { LessonText } from '../../curriculum/LessonText.tsx';
import { checkLabel, foundOf } from '../conditionTexts.ts';
import { PORT } from '../lessonCluster.ts';
import { currentAttempt, dismissStartFailure, openLesson } from '../player.ts';
import { usePlayer } from '../playerStore.ts';
import { resetToReference } from '../resetTask.ts';
import { keepingFocus } from '../task/keepingFocus.ts';
import type { UnusedReason } from './keepProject.ts';
import { preferOpenProject, useUnusedFiles } from './keepProject.ts';
import { carriedFiles, hasNewerStart, savedFiles } from './savedProject.ts';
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

function UnusedFiles({ entry, reason }: { entry: Entry; reason: UnusedReason }) {
  const { t } = useTranslation('project');
  const open = (): void => setProjectFiles(PORT.files, entry.lesson.project!, savedFiles(entry)!);
  return (
    <div className="project-note" role="alert" data-id="lesson/unused-files">
      {t(`unused.${reason}`)}
      <div className="flex-wrap">
        {(reason === 'replaced' || reason === 'different') && (
          <Button size="small" onClick={() => void keepingFocus(open)}>
            {t('unused.open')}
          </Button>
        )}
        <Button size="small" onClick={() => void keepingFocus(preferOpenProject)}>
          {t('unused.use')}
        </Button>
      </div>
    </div>
  );
}

interface Props {
  readonly entry: Entry;
  readonly status: TaskStatus;
  readonly onDownload: () => void;
}

/** Says which files a writing lesson has begun with, or the next one will, if that could surprise the learner. */
export function ProjectStart({ entry, status, onDownload }: Props) {
  const { t } = useTranslation('project');
  const { t: lessonText } = useTranslation('lessons');
  const { startFailure, undoReset } = usePlayer();
  const unused = useUnusedFiles();
  const { lesson } = entry;
  const isOpen = status.phase === 'open';
  if (isOpen && startFailure && status.index === 0) {
    return (
      <div className="project-note" role="alert" data-id="lesson/start-failure">
        <b>{t('rejection' in startFailure ? 'rejected' : 'unmet')}</b>
        <Reason lesson={lesson} failure={startFailure} />
        <div className="flex-wrap">
          {status.hasOwnFiles && (
            <Button look="primary" size="small" onClick={() => void keepingFocus(resetToReference)}>
              {lessonText('do.reference')}
            </Button>
          )}
          <Button size="small" onClick={() => void keepingFocus(dismissStartFailure)}>
            {t('keepMine')}
          </Button>
        </div>
      </div>
    );
  }
  if (unused) return <UnusedFiles entry={entry} reason={unused} />;
  if (!isOpen) return null;
  const offer = (name: 'openEarlier' | 'restart', action: () => unknown) => (
    <div className="project-note">
      {t(`${name}.about`)}
      <div className="flex-wrap">
        <Button look="primary" size="small" onClick={() => void keepingFocus(action)}>
          {t(name)}
        </Button>
        {name === 'openEarlier' && (
          <Button size="small" onClick={onDownload}>
            {lessonText('menu.download')}
          </Button>
        )}
      </div>
    </div>
  );
  const [first] = currentAttempt()?.records ?? [];
  const [carried, earlier] = [carriedFiles(entry), savedFiles(entry)];
  if (carried && hasNewerStart(entry) && !isSameFolder(carried, first?.stages?.[0] ?? {}))
    return offer('restart', () => openLesson(entry));
  const isUntouched = status.index === 0 && !status.hasChanged && !undoReset;
  if (earlier && isUntouched && !isSameFolder(earlier, projectFiles(PORT.files, lesson.project!)))
    return offer('openEarlier', () => setProjectFiles(PORT.files, lesson.project!, earlier));
  const isReference =
    status.index === first?.index &&
    !status.hasOwnFiles &&
    hasText(referenceFiles(lesson, status.index));
  return isReference && <p className="dim">{t('reference')}</p>;
}
