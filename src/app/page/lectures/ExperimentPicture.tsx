import { use, useEffect, useState } from 'react';
import type { Experiment } from '../../../course/lessons/experiment/Experiment.ts';
import { readNamedExperiment } from '../../../course/lessons/experiment/readNamedExperiment.ts';
import type { Lecture, StepOf } from '../../../course/lessons/lecture/Lecture.ts';
import type { Read } from '../../../course/lessons/readDocument.ts';
import { Fault } from '../../base/kit/Fault.tsx';
import { fetchLate } from '../../base/kit/fetchLate.ts';
import { late } from '../../base/kit/late.tsx';
import { Loading } from '../../base/kit/Loading.tsx';
import { openingChoices } from '../experiments/linkedChoices.ts';
import { loadExperimentView } from '../experiments/loadExperimentView.ts';
import { Problems } from '../curriculum/Problems.tsx';
import type { Guessing } from '../experiments/ExperimentProps.ts';
import { OnVote } from './OnVote.ts';
import { slideChoices } from './slideChoices.ts';
import './experimentSlide.css';

const ExperimentView = late(loadExperimentView, Loading);

interface Props {
  readonly step: StepOf<'experiment'>;
  readonly files: Lecture['files'];
  /** It is the first of a vote's two slides. */
  readonly isAsked?: boolean | undefined;
  /** An article has the vote in its text, and needs only the option that held. */
  readonly onResult?: Guessing['onResult'];
}

function useVote(isAsked: boolean): Guessing {
  const onVote = use(OnVote);
  const [vote, setVote] = useState<{ chosen: string | undefined }>();
  const [wasAsked, setWasAsked] = useState(isAsked);
  if (wasAsked !== isAsked) {
    setWasAsked(isAsked);
    if (isAsked) setVote(undefined);
  }
  return {
    isOpen: isAsked && !vote,
    chosen: vote?.chosen,
    onGuess(chosen) {
      setVote({ chosen });
      onVote?.();
    },
  };
}

/** Runs the experiment of a step, apart from the chapter's cluster. */
export function ExperimentPicture({ step, files, isAsked = false, onResult }: Props) {
  const { experiment: name, values, predict } = step;
  const vote = useVote(isAsked);
  const guessing = onResult ? { isOpen: isAsked, onResult } : vote;
  const [read, setRead] = useState<Read<Experiment>>();
  const [error, setError] = useState<unknown>();
  const [hasKeyboard, setHasKeyboard] = useState(false);
  const [actionSlot, setActionSlot] = useState<Element | null>(null);
  useEffect(() => {
    ExperimentView.prefetch();
    if (error === undefined)
      fetchLate(() => readNamedExperiment(name, files)).then(setRead, setError);
  }, [name, files, error]);
  useEffect(() => {
    if (isAsked) return undefined;
    return () => void slideChoices.delete(step.id);
  }, [step.id, isAsked]);
  if (error !== undefined)
    return <Fault what="late" error={error} onAgain={() => setError(undefined)} />;
  if (!read) return <Loading />;
  if ('problems' in read)
    return (
      <div className="slide-error">
        <Problems problems={read.problems.map((problem) => ({ ...problem, file: name }))} />
      </div>
    );
  return (
    // A clicked control has the focus too, but must leave the arrow keys to the clicker.
    <div
      className="slide-experiment-parts fills"
      data-has-keyboard={hasKeyboard || undefined}
      onFocusCapture={({ target }) => setHasKeyboard(target.matches(':focus-visible'))}
      onPointerDownCapture={() => setHasKeyboard(false)}
    >
      <ExperimentView
        layout="slide"
        experiment={read.value}
        choices={{ ...openingChoices(read.value), ...values }}
        guessing={predict ? guessing : undefined}
        onChoose={(choices) => slideChoices.set(step.id, choices)}
        hasQuestion={false}
        actionSlot={actionSlot}
      />
      <div ref={setActionSlot} className="slide-experiment-action" />
    </div>
  );
}
