import { useState } from 'react';
import { GuessResult } from '../curriculum/Guess.tsx';
import { ExperimentText } from './ExperimentText.tsx';
import type { Setup } from './Setup.ts';

interface Props {
  readonly setup: Setup;
  /** The IDs of two options. */
  readonly chosen: string | undefined;
  readonly answer: string | undefined;
  readonly isVote: boolean;
}

/** The guess beside the option that held in the run. A vote repeats its question, which a handout has nowhere else. */
export function PredictionResult({
  setup: { experiment, variant },
  chosen,
  answer,
  isVote,
}: Props) {
  const { text, options } = experiment.predict!;
  const wording = { vars: variant.vars, language: experiment.language };
  const textOf = (id: string | undefined) => {
    const option = options.find((each) => each.id === id);
    return option && <ExperimentText text={option.text} {...wording} />;
  };
  // A control that returns to the predicted value keeps the focus.
  const [takesFocus] = useState(
    () => !isVote && !document.activeElement?.closest('.experiment-choice, .experiment-do'),
  );
  return (
    <div className="predict-result">
      {isVote && <ExperimentText text={text} {...wording} />}
      <GuessResult
        chosen={textOf(chosen)}
        result={textOf(answer)}
        isRight={chosen !== undefined && chosen === answer}
        takesFocus={takesFocus}
      />
    </div>
  );
}
