// Where the parts of an experiment are on a laptop, on a phone, and in an embed or a slide.
import { RotateCcw, SlidersHorizontal } from 'lucide-react';
import type { ComponentProps, ReactNode } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { fill, variablesIn } from '../../../course/lessons/variables.ts';
import { Button } from '../../base/kit/Button.tsx';
import { WholeNames } from '../../base/kit/RichText.tsx';
import { NamedControl } from './ControlButtons.tsx';
import { ControlPanel, FoldedControls } from './ControlPanel.tsx';
import { formatChoices, openingChoices } from './linkedChoices.ts';
import { RealNote } from './RealNote.tsx';
import type { Setup } from './Setup.ts';

/** The most commands that are listed below the action's button. */
const COMMANDS_MAX = 3;

type Parts = ComponentProps<typeof ControlPanel> &
  Readonly<
    Record<'question' | 'result' | 'action' | 'goal' | 'onward' | 'next' | 'background', ReactNode>
  > & { readonly followsGuess: boolean };

function ResetButton({ setup: { experiment, variant, onChoose } }: { setup: Setup }) {
  const { t } = useTranslation('experiment');
  const isReset = formatChoices(experiment, variant.choices) === '';
  return (
    <Button
      look="bare"
      icon={RotateCcw}
      data-id="experiment/reset"
      aria-disabled={isReset}
      onClick={() => isReset || onChoose(openingChoices(experiment))}
    >
      {t('reset')}
    </Button>
  );
}

/** Lists what the action does. Commands that only wait for it are left out. */
function Commands({ setup }: { setup: Setup }) {
  const commands = setup.variant.action
    .flatMap(({ run, apply }) => run ?? (apply ? `kubectl apply -f ${apply}` : []))
    .filter((command) => !/^kubectl (?:wait|rollout status)\b/.test(command))
    .map((command) =>
      fill(command, Object.fromEntries(variablesIn(command).map((name) => [name, `<${name}>`]))),
    );
  const listed =
    commands.length > COMMANDS_MAX ? [...commands.slice(0, COMMANDS_MAX - 1), '…'] : commands;
  return listed.map((command, index) => (
    <code key={index} title={commands.join('\n')}>
      <WholeNames text={command} />
    </code>
  ));
}

/** The question and the controls in a column beside the picture. */
export function Beside({ setup, marks, question, result, action, goal, next, background }: Parts) {
  const { t } = useTranslation('experiment');
  return (
    <>
      <section className="experiment-side" aria-label={t('controls')}>
        {question}
        <ControlPanel setup={setup} marks={marks} />
        <div className="experiment-do">
          <div className="flex-spread">
            {action}
            <ResetButton setup={setup} />
          </div>
          <Commands setup={setup} />
        </div>
        {goal}
        {next}
        <RealNote setup={setup} />
        {background}
      </section>
      {result}
    </>
  );
}

/** The controls in a tray, above which everything else scrolls. */
export function WithTray(parts: Parts) {
  const { setup, marks, question, result, action, goal, onward, next, background } = parts;
  const { t } = useTranslation('experiment');
  // The explanation of a guess needs the room of the controls.
  const [canFold] = useState(parts.followsGuess);
  const [isOpen, setOpen] = useState(!canFold);
  return (
    <>
      <div className="experiment-scroller">
        {question}
        {result}
        <RealNote setup={setup} />
        {background}
        <div className="flex-spread">
          {onward}
          <ResetButton setup={setup} />
        </div>
      </div>
      <div className="experiment-tray">
        {isOpen && <FoldedControls setup={setup} marks={marks} />}
        {isOpen && (
          <footer className="flex-spread">
            {goal}
            {action}
          </footer>
        )}
        <div className="experiment-onward">
          {canFold && (
            <Button
              icon={SlidersHorizontal}
              data-id="experiment/try"
              aria-expanded={isOpen}
              onClick={() => setOpen(!isOpen)}
            >
              {t('tryMore')}
            </Button>
          )}
          {next}
        </div>
      </div>
    </>
  );
}

/** The controls in a strip below the picture. */
export function WithStrip({ setup, question, result, action, goal }: Parts) {
  return (
    <>
      {question}
      {result}
      <div className="experiment-strip">
        {setup.experiment.controls.map((control) => (
          <NamedControl key={control.id} control={control} setup={setup} />
        ))}
        {action}
        {goal}
      </div>
    </>
  );
}
