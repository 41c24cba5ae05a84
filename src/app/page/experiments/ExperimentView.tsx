import { Play, Square } from 'lucide-react';
import { useMemo, useState } from 'react';
import { createPortal } from 'react-dom';
import { useTranslation } from 'react-i18next';
import type { Variant } from '../../../lessons/experiment/variantOf.ts';
import type { TimeNote } from '../../../protocol/timeNotes.ts';
import { useRoom } from '../../base/draw/useRoom.ts';
import { Button } from '../../base/kit/Button.tsx';
import { Guard } from '../../base/kit/Guard.tsx';
import { markedLines } from '../../views/application/time/markedLines.ts';
import { runHeads } from '../../views/comparison/runHeads.ts';
import { Beside, WithStrip, WithTray } from './arrangements.tsx';
import { ContinueButton } from './ContinueButton.tsx';
import { plainWords } from './controlTexts.ts';
import type { ExperimentProps } from './ExperimentProps.ts';
import { Goal } from './Goal.tsx';
import { pictureName } from '../pictures/pictureTable.ts';
import { Question, useForm } from './Question.tsx';
import { RealNote } from './RealNote.tsx';
import { RunCaption } from './RunCaption.tsx';
import { Runs } from './Runs.tsx';
import { useAfterInView } from './useAfterInView.ts';
import { useExperiment } from './useExperiment.ts';
import './experiment.css';
import './experimentForms.css';

const ARRANGEMENTS = { wide: Beside, phone: WithTray, embed: WithStrip, slide: WithStrip };

/** A narrower embed or slide has the pictures of a phone, px. */
const WIDE_PICTURE_MIN = 640;

function marksOf({ listings }: Variant, notes: readonly TimeNote[]) {
  const fields = notes.map(({ field }) => field);
  return Object.fromEntries(
    Object.entries(listings).map(([file, text]) => [file, markedLines(text, 'default', fields)]),
  );
}

/** An experiment: its question, its controls, and the picture of one run or of Before and After. */
export function ExperimentView(props: ExperimentProps) {
  const { experiment, layout, hasQuestion = true, actionSlot, onContinue } = props;
  const { t, i18n } = useTranslation('experiment');
  const { setup, state, isBusy, titles, plays, setPlays, retry, finished } = useExperiment(props);
  const { variant } = setup;
  const [{ width }, setRoot, root] = useRoom();
  const [isTable, setTable] = useState(false);
  const [event, setEvent] = useState('');
  const [notes, setNotes] = useState<readonly TimeNote[]>([]);
  const marks = useMemo(() => marksOf(variant, notes), [variant, notes]);
  const form = useForm(layout);
  const isNarrow = form === 'phone' || (width || Infinity) < WIDE_PICTURE_MIN;
  const medium = isNarrow ? 'phone' : form === 'slide' ? 'slide' : 'laptop';
  useAfterInView(root, variant.choices, isBusy);
  const last = state.after ?? state.before;
  const canPlay = !isBusy && last.status === 'done';
  const Arrangement = ARRANGEMENTS[form];
  const show = (table: boolean, isPlaying: boolean): void => {
    setTable(table);
    setPlays(Number(isPlaying));
    setEvent('');
  };
  const goal = <Goal setup={setup} runs={state} isShort={form !== 'wide'} />;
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
            grows={form === 'embed'}
            table={isTable && form !== 'slide'}
            plays={plays}
            onPlayEnd={() => setPlays(0)}
            onAnnounce={setEvent}
            onNotes={setNotes}
          />
        </Guard>
        {[state.before, last].some(({ error }) => error?.canRetry) && (
          <Button data-id="experiment/retry" onClick={retry}>
            {t('retry')}
          </Button>
        )}
      </div>
      <RunCaption run={last} language={experiment.language} event={event}>
        {form !== 'slide' && (
          <Button look="link" data-id="experiment/table" onClick={() => show(!isTable, false)}>
            {t(
              isTable ? 'picture' : pictureName(variant.picture) === 'show:time' ? 'table' : 'text',
            )}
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
      {plainWords(experiment.action.label, variant)}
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
      <Arrangement
        {...{ setup, marks, result, onward }}
        action={actionSlot && !isNarrow ? createPortal(action, actionSlot) : action}
        question={hasQuestion && <Question {...props} choices={variant.choices} />}
        goal={medium !== 'slide' && goal}
      />
      {form === 'embed' && <RealNote setup={setup} />}
    </div>
  );
}
