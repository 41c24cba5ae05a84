import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Attempt } from '../../../../course/lessons/Attempt.ts';
import type { Side } from '../../../base/kit/BeforeAfter.tsx';
import { Loading } from '../../../base/kit/Loading.tsx';
import { useSize } from '../../../base/kit/useSize.ts';
import { director } from '../../../base/stores/Director.ts';
import { useRunSentence } from '../../pictures/loadPicture.ts';
import { RunPicture } from '../../pictures/RunPicture.tsx';
import { onlyCounts, reachedGoals } from './captionOf.ts';
import { useResult } from './useResult.ts';

interface Props {
  readonly attempt: Attempt;
  readonly index: number;
  readonly side: Side;
}

/** The picture of a finished task's start or end. The caption says what it shows, or what was reached. */
export function ResultStills({ attempt, index, side }: Props) {
  const { t, i18n } = useTranslation('taskResult');
  const { result, error } = useResult(attempt, index);
  const [room, setRoom] = useState<HTMLElement | null>(null);
  const box = useSize(room);
  const sentence = useRunSentence(result?.[side]);
  // A scene explains its own decision. The sentences of other pictures know nothing of the task.
  const isGoal = side === 'after' && !(result && 'scene' in result.after.picture);
  const goals = isGoal ? reachedGoals(attempt.lesson, attempt.recordOf(index)!, i18n.language) : '';
  const isPlain = side === 'before' && result && onlyCounts(result.before);
  const said = isPlain ? '' : goals || sentence;
  const text = said ? `${t(side)} ${said}` : t(`${side}.plain`);
  useEffect(() => {
    return director.captions.claimNote('result', { text });
  }, [text]);
  if (error !== undefined)
    return (
      <p className="empty-state" role="alert">
        {t('failed')} <code>{error}</code>
      </p>
    );
  const other = result?.[side === 'after' ? 'before' : 'after'];
  return (
    <div ref={setRoom} data-side={side}>
      {result ? <RunPicture facts={result[side]} {...{ other, box }} /> : <Loading />}
    </div>
  );
}
