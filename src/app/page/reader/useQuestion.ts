import { useEffect, useState } from 'react';
import type { Question } from '../../../course/lessons/class/readQuestions.ts';
import type { LectureStep } from '../../../course/lessons/lecture/Lecture.ts';
import { fetchLate, reportMissingPart, useRetries } from '../../base/kit/fetchLate.ts';
import { useArticle } from '../lectures/articleStore.ts';

/** Returns the question of one of the article's steps. That of a vote arrives with its experiment. */
export function useQuestion(step: LectureStep): Question | undefined {
  const files = useArticle((article) => article?.entry.lecture.files);
  const [vote, setVote] = useState<Question>();
  useEffect(() => {
    if (!files || step.kind !== 'experiment' || !step.predict) return undefined;
    const read = async () =>
      (await import('../../../course/lessons/class/readQuestions.ts')).questionOf(step, files);
    const load = (): void => void fetchLate(read).then(setVote, reportMissingPart);
    load();
    return useRetries.subscribe(load);
  }, [step, files]);
  return step.kind === 'question' ? step : vote;
}
