import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { needsCopy } from '../../../course/lessons/checks.ts';
import type { LectureStep, ReaderTask } from '../../../course/lessons/lecture/Lecture.ts';
import type { Variables } from '../../../course/lessons/variables.ts';
import { Button } from '../../base/kit/Button.tsx';
import { navigate } from '../../base/screen/navigate.ts';
import { FIRST_SCREEN, pickFields } from '../../base/screen/screenFields.ts';
import { orderWithCauses } from '../../base/session/orderWithCauses.ts';
import { repeatAsking } from '../../base/session/repeatAsking.ts';
import { director } from '../../base/stores/Director.ts';
import { showPane } from '../../base/stores/paneStore.ts';
import { LessonText } from '../curriculum/LessonText.tsx';
import { selectPassage } from '../lectures/articleStore.ts';
import { screenOfStep } from '../lectures/liveView.ts';
import { leaveLive } from '../lectures/switchReading.ts';
import type { Place } from '../lectures/Walk.ts';
import { isTaskDone } from './isTaskDone.ts';

/** The least time between two checks, ms. */
const APART_MS = 300;

interface Props {
  readonly task: ReaderTask;
  readonly step: LectureStep;
  readonly vars: Variables;
  readonly language: string;
  /** Where the article goes on. */
  readonly next: Place;
}

/** A task stays done, whatever the reader tries after it. */
function useIsDone({ task, vars }: Props): boolean {
  const [isDone, setDone] = useState(false);
  useEffect(() => {
    if (isDone) return undefined;
    const leaving = new AbortController();
    const context = { order: orderWithCauses, vars, signal: leaving.signal };
    const { stop } = repeatAsking(() => isTaskDone(task, context), setDone, {
      restMs: APART_MS,
      followsCluster: true,
      followsClock: needsCopy(task.until),
    });
    return () => {
      stop();
      leaving.abort();
    };
  }, [task, vars, isDone]);
  return isDone;
}

/** The result is in the step's own picture, which an opened Pod or a phone's other panes may cover. */
async function showResult(step: LectureStep, vars: Variables): Promise<void> {
  const screen = await screenOfStep(step, vars);
  navigate(pickFields({ ...FIRST_SCREEN, ...screen }, ['show', 'subject']));
  showPane('picture');
}

/** A passage's task beside its live picture. Once it is done, it says what has happened and leads back. */
export function TriedTask(props: Props) {
  const { task, step, vars, language, next } = props;
  const { t } = useTranslation('reader');
  const isDone = useIsDone(props);
  // The hops name components that the article has not explained yet.
  useEffect(() => {
    return director.captions.claimStory('lesson');
  }, []);
  useEffect(() => {
    if (isDone) void showResult(step, vars);
  }, [isDone, step, vars]);
  return (
    <article
      className="tried-passage tried-task"
      data-id="reader/tried"
      data-done={isDone || undefined}
    >
      <h2>{t(isDone ? 'done' : 'live')}</h2>
      <output>
        <LessonText text={isDone ? task.after : task.text} {...{ vars, language }} />
      </output>
      {isDone && (
        <Button
          look="primary"
          data-id="reader/continue"
          onClick={() => {
            selectPassage(next);
            leaveLive();
          }}
        >
          {t('continue')}
        </Button>
      )}
    </article>
  );
}
