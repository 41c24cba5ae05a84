import { Download, FastForward } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import type { TaskStatus } from '../../../../course/lessons/Attempt.ts';
import type { Text } from '../../../../course/lessons/Lesson.ts';
import { literals } from '../../../../protocol/markup.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { late } from '../../../base/kit/late.tsx';
import { Verbatim } from '../../../base/kit/Verbatim.tsx';
import { useCan } from '../../../base/stores/permissions.ts';
import { usePlayback } from '../../../base/stores/playback.ts';
import type { Entry } from '../../curriculum/catalogue.ts';
import { DRAFT } from '../../curriculum/catalogue.ts';
import { LessonText } from '../../curriculum/LessonText.tsx';
import { currentAttempt, fastForward, revealHint } from '../player.ts';
import { usePlayer } from '../playerStore.ts';
import { downloadFiles, Example, ExamplePane, ProjectStart } from '../project/lateProject.ts';
import { ChangeLink } from './ChangeLink.tsx';
import { Conditions } from './Conditions.tsx';
import { keepInView } from './keepInView.ts';
import { MainButton } from './MainButton.tsx';
import { mayNeverEnd } from './mayNeverEnd.ts';
import { Prediction } from './Prediction.tsx';
import { ResetOffer, SolveOffer, UndoReset } from './Reset.tsx';
import { Solution } from './Solution.tsx';
import { TaskCode } from './TaskCode.tsx';
import type { Solve } from './useSolve.ts';

const HandIn = late(async () => (await import('./HandIn.tsx')).HandIn);
const ResultSwitch = late(async () => (await import('../result/ResultSwitch.tsx')).ResultSwitch);

interface Props {
  readonly entry: Entry;
  readonly status: TaskStatus;
}

/** Why an open task does not count yet, beyond its conditions. */
function Note({ entry: { lesson, course }, status }: Props) {
  const { t } = useTranslation('lessons');
  const playing = usePlayback((p) => p.playing);
  const inExam = usePlayer((p) => p.exam !== undefined);
  const endless = usePlayer((p) => p.endless);
  const { phase, warning, mistake, vars } = status;
  const task = lesson.tasks[status.index]!;
  if (endless !== '' && mayNeverEnd(course)) {
    return (
      <p className="task-warning cut" data-id="lesson/endless">
        {t('endless')} <code>{endless}</code>
      </p>
    );
  }
  if (warning !== undefined && !inExam) {
    return (
      <p key={warning} ref={keepInView} className="task-warning">
        <LessonText
          text={task.warnings[warning]!.text}
          vars={vars}
          language={lesson.language}
          AsCode={TaskCode}
        />
      </p>
    );
  }
  if (phase === 'stuck') return <p className="task-warning">{t('stuck')}</p>;
  if (mistake && phase === 'open' && !inExam) {
    return (
      <p key={mistake.code} ref={keepInView} className="task-warning">
        <LessonText text={t(`found.${mistake.code}`, { ...literals(mistake.values) })} />
      </p>
    );
  }
  if (endless !== '') return <p className="dim">{t('checking')}</p>;
  return !playing && <p className="task-paused dim">{t('paused')}</p>;
}

/** Before and After show the causes, so they wait while those of the next task are hidden. */
function TaskResult({ status }: Pick<Props, 'status'>) {
  const attempt = currentAttempt();
  const isSolving = usePlayer((p) => p.solving);
  if (!useCan('seeCauses') || isSolving || !attempt) return null;
  return <ResultSwitch key={status.index} attempt={attempt} status={status} />;
}

/** The text and the buttons of the current task. Hints come one by one; the last one is the solution. */
export function TaskBody({ entry, status, solve }: Props & { readonly solve: Solve }) {
  const { t } = useTranslation('lessons');
  const { exam, outcome, forwarding, hints: revealed } = usePlayer();
  const { lesson } = entry;
  const { index, vars } = status;
  const task = lesson.tasks[index]!;
  const done = status.phase === 'done';
  const hints = done ? 0 : (revealed[index] ?? 0);
  const hasSolution = task.solution.length > 0;
  const mayWait =
    status.hasActed === true || status.phase !== 'open' || task.solution.every((step) => step.wait);
  const printed = outcome?.output;
  const say = (text: Text | undefined) => (
    <LessonText text={text} vars={vars} language={lesson.language} AsCode={TaskCode} />
  );
  const showHint = (): void => revealHint(index, hints === task.hints.length);
  const hasHint = hints < task.hints.length;
  const label = hasHint ? t('hint', { n: hints + 1, all: task.hints.length }) : t('solution');
  const hasMore = !done && !exam && hints < task.hints.length + Number(hasSolution);
  const hint = hasMore ? { label, show: showHint } : undefined;
  const isHintMain = hasMore && status.phase === 'open';
  return (
    <>
      <div className="task-live" aria-live="polite">
        {/* A new box starts at its top. */}
        <div className="task-text shades-more" key={`${index} ${done}`}>
          <div>
            <UndoReset />
            <ChangeLink />
            {lesson.project && (
              <ProjectStart
                onDownload={() => void downloadFiles(entry)}
                entry={entry}
                status={status}
              />
            )}
            <div className="task-main">
              <div>
                <p className="task-goal">
                  {done && (
                    <b className="task-done">
                      {t(exam || lesson.tasks[index + 1] ? 'done' : 'finished')}{' '}
                    </b>
                  )}
                  {say(done && !exam ? task.after : task.text)}
                </p>
                {!done && !exam && task.example && <Example text={task.example} />}
                {!done && lesson.project && (
                  <ExamplePane entry={entry} task={task}>
                    {say(task.text)}
                  </ExamplePane>
                )}
                {!exam && <Prediction lesson={lesson} status={status} />}
              </div>
              {!done && <Conditions lesson={lesson} status={status} />}
            </div>
            {task.hints.slice(0, hints).map((text, i) => (
              <p key={i} ref={i === hints - 1 ? keepInView : null} data-id="lesson/hint-text">
                <b>{t('hint.label', { n: i + 1 })}</b> {say(text)}
              </p>
            ))}
            {!done && <Note entry={entry} status={status} />}
          </div>
          {printed && (
            <Verbatim className="code-block" aria-live="off" data-id="lesson/output">
              {printed}
            </Verbatim>
          )}
          {!printed && hints > task.hints.length && (
            <Solution lesson={lesson} status={status}>
              {solve.needsReset && solve.timesAsked === 0 && <ResetOffer />}
            </Solution>
          )}
          {solve.timesAsked > 0 && (
            <SolveOffer key={solve.timesAsked} onChosen={solve.closeQuestion} />
          )}
        </div>
      </div>
      <div className="task-actions">
        {done && !exam && <TaskResult status={status} />}
        {hint && !isHintMain && (
          <Button look="bare" data-id="lesson/hint" onClick={showHint}>
            {hint.label}
          </Button>
        )}
        {done && lesson.project && !lesson.tasks[index + 1] && (
          <Button
            look="bare"
            icon={Download}
            data-id="lesson/download-files"
            onClick={() => void downloadFiles(entry)}
          >
            {t('menu.download')}
          </Button>
        )}
        {done && !exam && !lesson.tasks[index + 1] && entry.course !== DRAFT && <HandIn />}
        {mayWait && (exam ? !done : status.phase === 'open' && !lesson.project) && (
          <Button
            look="bare"
            icon={FastForward}
            data-id="lesson/forward"
            title={t('forward.about')}
            disabled={forwarding}
            onClick={() => void fastForward()}
          >
            {t('do.forward')}
          </Button>
        )}
        <MainButton
          onSolve={solve.run}
          entry={entry}
          status={status}
          hint={isHintMain ? hint : undefined}
        />
      </div>
    </>
  );
}
