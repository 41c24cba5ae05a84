import { useEffect, useState } from 'react';
import type { Question } from '../../../course/lessons/class/readQuestions.ts';
import { Guess, GuessResult } from '../curriculum/Guess.tsx';
import { LessonText } from '../curriculum/LessonText.tsx';
import { recordFirstGuess, useProgress } from '../curriculum/progress.ts';
import { noteGuess, selectPassage, useArticle } from '../lectures/articleStore.ts';
import { DRAFT_LECTURE } from '../lectures/NamedLecture.ts';
import type { Passage } from './passages.ts';

interface Props {
  readonly passage: Passage;
  /** Without it, the guess can only be skipped. */
  readonly question: Question | undefined;
  readonly language: string;
}

function optionText({ passage, question, language }: Props, value: string | undefined) {
  const text = question?.options.find((option) => option.value === value)?.text;
  return text ? (
    <LessonText {...{ text, language }} vars={question?.vars ?? passage.run?.vars ?? {}} />
  ) : (
    value
  );
}

/** The question of a vote. Any other question is its step's own text. */
export function VoteText({ passage: { written, slide }, question, language }: Props) {
  if (written.kind !== 'experiment' || slide > 0 || !question) return null;
  const wording = { language, vars: question.vars ?? {} };
  return (
    <p>
      <LessonText text={question.lead} {...wording} />{' '}
      <b>
        <LessonText text={question.text} {...wording} />
      </b>
    </p>
  );
}

/** The options of the question at which the article pauses. */
export function Options(props: Props & { readonly labelledBy: string }) {
  const { passage, question, labelledBy } = props;
  return (
    <Guess
      options={(question?.options ?? []).map(({ value }) => ({
        id: value,
        text: optionText(props, value),
      }))}
      labelledBy={labelledBy}
      onGuess={(chosen) => {
        if (chosen !== undefined) noteGuess(passage.written.id, chosen);
        selectPassage({ step: passage.step, slide: 1 });
      }}
    />
  );
}

/** The guess beside the cluster's answer. The guess is recorded at once, and the answer when the step has run. */
export function Answer(props: Props & { readonly itemKey: string; readonly isSelected: boolean }) {
  const { passage, itemKey } = props;
  const { id } = passage.written;
  const key = `${itemKey}.${id}`;
  const chosen = useArticle((article) => article?.guesses.get(id));
  const recorded = useProgress(({ guesses }) => guesses[key]);
  const [takesFocus] = useState(props.isSelected);
  const result = useArticle((article) => article?.results.get(id)) ?? passage.run?.answer;
  // All drafts share one key, and their author must be asked again.
  const isDraft = useArticle((article) => article?.entry.name === DRAFT_LECTURE);
  useEffect(() => {
    if (!isDraft) recordFirstGuess(key, chosen, result || undefined);
  }, [key, chosen, result, isDraft]);
  return (
    <GuessResult
      chosen={optionText(props, chosen ?? recorded?.chosen)}
      result={optionText(props, result) ?? '…'}
      isRight={result !== undefined && result === (chosen ?? recorded?.chosen)}
      takesFocus={takesFocus}
    />
  );
}
