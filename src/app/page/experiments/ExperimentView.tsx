import { Play, Square } from 'lucide-react';
import type { ReactNode } from 'react';
import { useMemo, useState } from 'react';
import { createPortal } from 'react-dom';
import { useTranslation } from 'react-i18next';
import { useWaiting } from '../../base/kit/drawn.ts';
import type { Variant } from '../../../course/lessons/experiment/variantOf.ts';
import type { TimeNote } from '../../../protocol/timeNotes.ts';
import { useBox } from '../../base/draw/useBox.ts';
import { Button } from '../../base/kit/Button.tsx';
import { Guard } from '../../base/kit/Guard.tsx';
import { markedLines } from '../../views/application/time/markedLines.ts';
import type { Medium } from '../../views/comparison/RunHead.ts';
import { runHeads } from '../../views/comparison/runHeads.ts';
import { Beside, WithStrip, WithTray } from './arrangements.tsx';
import { ContinueButton } from './ContinueButton.tsx';
import { plainWords } from './controlTexts.ts';
import type { ExperimentProps } from './ExperimentProps.ts';
import { Goal } from './Goal.tsx';
import { goalState, isGoalMet } from './goalState.ts';
import { OpenPrediction } from './OpenPrediction.tsx';
import { PredictionResult } from './PredictionResult.tsx';
import { traitsOf } from '../pictures/pictureTable.ts';
import { Question, useForm } from './Question.tsx';
import { RealNote } from './RealNote.tsx';
import { RunCaption } from './RunCaption.tsx';
import { Runs } from './Runs.tsx';
import { useAfterInView, useResultInView } from './useAfterInView.ts';
import { useExperiment } from './useExperiment.ts';
import './experiment.css';
import './experimentForms.css';
import './prediction.css';

const ARRANGEMENTS = { wide: Beside, phone: WithTray, embed: WithStrip, slide: WithStrip };

/** A narrower embed or slide has the pictures of a phone, px. */
const WIDE_PICTURE_MIN = 640;

function marksOf({ listings }: Variant, notes: readonly TimeNote[]) {
  const fields = notes.map(({ field }) => field);
  return Object.fromEntries(
    Object.entries(listings).map(([file, text]) => [file, markedLines(text, 'default', fields)]),
  );
}

interface ResultsProps extends ExperimentProps {
  readonly running: ReturnType<typeof useExperiment>;
  readonly medium: Medium;
  readonly question: ReactNode;
  readonly retryButton: ReactNode;
}

function Results({ running, medium, question, retryButton, ...props }: ResultsProps) {
  const { experiment, layout, actionSlot, guessing, background, renderNext, onContinue } = props;
  const { t, i18n } = useTranslation('experiment');
  const { setup, state, isBusy, isRevealed, titles, plays, setPlays, finished } = running;
  const { variant } = setup;
  const [isTable, setTable] = useState(false);
  const [event, setEvent] = useState('');
  const [notes, setNotes] = useState<readonly TimeNote[]>([]);
  const marks = useMemo(() => marksOf(variant, notes), [variant, notes]);
  const form = useForm(layout);
  const last = state.after ?? state.before;
  const canPlay = !isBusy && last.status === 'done';
  const hasOpenGoal = experiment.goal !== undefined && !isGoalMet(goalState(last, true));
  const Arrangement = ARRANGEMENTS[form];
  const show = (table: boolean, isPlaying: boolean): void => {
    setTable(table);
    setPlays(Number(isPlaying));
    setEvent('');
  };
  // A goal that the prediction's own change meets would read as praise for any guess.
  const showsGoal = !running.isPreset || (hasOpenGoal && !isBusy);
  const goal = showsGoal && <Goal setup={setup} runs={state} isShort={form !== 'wide'} />;
  const onward = onContinue && <ContinueButton onContinue={() => finished().then(onContinue)} />;
  const result = (
    <>
      <div className="experiment-picture">
        <Guard what="panel" about={JSON.stringify(variant.choices)}>
          <Runs
            picture={variant.picture}
            state={state}
            heads={runHeads(state, titles, i18n.language)}
            medium={medium}
            followsVote={medium === 'slide' && guessing?.onGuess !== undefined}
            grows={form === 'embed'}
            table={isTable && form !== 'slide'}
            plays={plays}
            onPlayEnd={() => setPlays(0)}
            onAnnounce={setEvent}
            onNotes={setNotes}
          />
        </Guard>
        {retryButton}
        {isRevealed && guessing?.onGuess && (
          <PredictionResult
            setup={setup}
            chosen={guessing.chosen}
            answer={last.answer}
            isVote={form === 'slide'}
          />
        )}
      </div>
      <RunCaption run={last} language={experiment.language} event={event}>
        {form !== 'slide' && (
          <Button look="link" data-id="experiment/table" onClick={() => show(!isTable, false)}>
            {t(isTable ? 'picture' : traitsOf(variant.picture).hasTimeAxis ? 'table' : 'text')}
          </Button>
        )}
        {form === 'wide' && onward}
        {medium === 'slide' && goal}
      </RunCaption>
    </>
  );
  const action = (
    <Button
      className="experiment-action"
      icon={plays > 0 ? Square : Play}
      data-id="experiment/action"
      aria-pressed={plays > 0}
      aria-disabled={!canPlay}
      onClick={() => canPlay && show(false, plays === 0)}
    >
      {/* After a prediction, the action's own name would read as a step that is still to do. */}
      {isRevealed && renderNext ? t('replay') : plainWords(experiment.action.label, variant)}
    </Button>
  );
  return (
    <Arrangement
      {...{ setup, marks, result, onward, question, background }}
      action={actionSlot && medium !== 'phone' ? createPortal(action, actionSlot) : action}
      goal={medium !== 'slide' && goal}
      followsGuess={isRevealed && renderNext !== undefined}
      next={renderNext?.(isBusy || hasOpenGoal)}
    />
  );
}

/** An experiment: its question, its controls, and the picture of one run or of Before and After. */
export function ExperimentView(props: ExperimentProps) {
  const { layout, hasQuestion = true, guessing, background } = props;
  const { t } = useTranslation('experiment');
  const running = useExperiment(props);
  const { setup, state, isBusy, titles, retry } = running;
  const { choices } = setup.variant;
  const [{ width }, setRoot, root] = useBox();
  const form = useForm(layout);
  const isNarrow = form === 'phone' || (width || Infinity) < WIDE_PICTURE_MIN;
  const medium: Medium = isNarrow ? 'phone' : form === 'slide' ? 'slide' : 'laptop';
  useWaiting(isBusy && layout === 'page');
  useAfterInView(root, choices, isBusy);
  useResultInView(root, running.isRevealed);
  const question = hasQuestion && <Question {...props} choices={choices} />;
  const shown = setup.isAsking ? [state.before] : [state.before, state.after];
  const retryButton = shown.some((run) => run?.error?.canRetry) && (
    <Button data-id="experiment/retry" onClick={retry}>
      {t('retry')}
    </Button>
  );
  return (
    <div
      ref={setRoot}
      className="experiment"
      data-form={form}
      data-medium={medium}
      data-checked={!isBusy && state.difference !== 'checking'}
      aria-busy={isBusy}
    >
      {setup.isAsking ? (
        <OpenPrediction
          {...{ setup, state, titles, medium, question, background, retryButton }}
          form={form}
          onGuess={guessing!.onGuess}
        />
      ) : (
        <Results {...props} {...{ running, medium, question, retryButton }} />
      )}
      {form === 'embed' && <RealNote setup={setup} />}
    </div>
  );
}
