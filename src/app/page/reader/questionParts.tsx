import { useEffect, useState } from 'react';
import type { StepOf } from '../../../lessons/lecture/Lecture.ts';
import { Guess, GuessResult } from '../curriculum/Guess.tsx';
import { LessonText } from '../curriculum/LessonText.tsx';
import { addProgress, setProgress, useProgress } from '../curriculum/progress.ts';
import { noteGuess, selectPassage, useArticle } from '../lectures/articleStore.ts';
import type { Passage } from './passages.ts';

interface Props {
  readonly passage: Passage;
  readonly question: StepOf<'question'>;
  readonly language: string;
}

function optionText({ passage, question, language }: Props, value: string | undefined) {
  const text = question.options.find((option) => option.value === value)?.text;
  return text ? <LessonText {...{ text, language }} vars={passage.run?.vars ?? {}} /> : value;
}

/** The options of the question at which the article pauses. */
export function Options(props: Props & { readonly labelledBy: string }) {
  const { passage, question, labelledBy } = props;
  return (
    <Guess
      options={question.options.map(({ value }) => ({ id: value, text: optionText(props, value) }))}
      labelledBy={labelledBy}
      onGuess={(chosen) => {
        if (chosen !== undefined) noteGuess(question.id, chosen);
        selectPassage({ step: passage.step, slide: 1 });
      }}
    />
  );
}

/** The guess beside the cluster's answer. The guess is recorded at once, and the answer when the step has run. */
export function Answer(props: Props & { readonly itemKey: string; readonly isSelected: boolean }) {
  const { passage, question, itemKey } = props;
  const key = `${itemKey}.${question.id}`;
  const chosen = useArticle((article) => article?.guesses.get(question.id));
  const recorded = useProgress(({ guesses }) => guesses[key]);
  const [takesFocus] = useState(props.isSelected);
  const result = passage.run?.answer;
  useEffect(() => {
    const { guesses } = useProgress.getState();
    const first = guesses[key];
    if (!first && chosen !== undefined) addProgress({ guesses: { [key]: { chosen, result } } });
    else if (first && first.result === undefined && result !== undefined)
      setProgress({ guesses: { ...guesses, [key]: { ...first, result } } });
  }, [key, chosen, result]);
  return (
    <GuessResult
      chosen={optionText(props, chosen ?? recorded?.chosen)}
      result={optionText(props, result) ?? '…'}
      takesFocus={takesFocus}
    />
  );
}
