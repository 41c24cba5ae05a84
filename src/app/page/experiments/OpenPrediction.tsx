import { FlaskConical } from 'lucide-react';
import type { ReactNode } from 'react';
import { useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ComparisonState } from '../../../course/lessons/experiment/ExperimentRun.ts';
import { Button } from '../../base/kit/Button.tsx';
import { Guard } from '../../base/kit/Guard.tsx';
import type { PictureFacts } from '../../base/picture/PictureEntry.ts';
import type { Medium, RunHead } from '../../views/comparison/RunHead.ts';
import { runHeads } from '../../views/comparison/runHeads.ts';
import { Guess } from '../curriculum/Guess.tsx';
import { directionOf, traitsOf } from '../pictures/pictureTable.ts';
import { ControlPanel } from './ControlPanel.tsx';
import type { Guessing } from './ExperimentProps.ts';
import { ExperimentText } from './ExperimentText.tsx';
import type { useForm } from './Question.tsx';
import { Runs } from './Runs.tsx';
import type { Setup } from './Setup.ts';
import { withheld } from './withheld.ts';

interface CardProps {
  readonly onGuess: Guessing['onGuess'];
  readonly setup: Setup;
  /** What sets Before and After apart. */
  readonly titles: readonly Pick<RunHead, 'setting'>[];
}

function QuestionCard({ setup: { experiment, variant }, titles, onGuess }: CardProps) {
  const { t } = useTranslation('experiment');
  const questionId = useId();
  if (!onGuess) return null;
  const { lead, text, options } = experiment.predict!;
  const wording = { vars: variant.vars, language: experiment.language };
  return (
    <div className="predict-card" data-id="experiment/prediction">
      <header>
        <h2>{t('beforeAfter:after')}</h2>
        <p>{titles[1]!.setting}</p>
      </header>
      <div>
        <p className="predict-first">
          <FlaskConical size="1em" aria-hidden />
          {t('predict')}
        </p>
        <p>
          <b>{t('predict.again')}</b> {lead && <ExperimentText text={lead} {...wording} />}
        </p>
        <h3 id={questionId}>
          <ExperimentText text={text} {...wording} />
        </h3>
        <Guess
          options={options.map((option) => ({
            id: option.id,
            text: <ExperimentText text={option.text} {...wording} />,
          }))}
          labelledBy={questionId}
          onGuess={onGuess}
        />
      </div>
    </div>
  );
}

interface Props extends CardProps {
  readonly state: ComparisonState<PictureFacts>;
  readonly medium: Medium;
  readonly form: ReturnType<typeof useForm>;
  readonly question: ReactNode;
  readonly background: ReactNode;
  readonly retryButton: ReactNode;
}

/** An experiment until its prediction is revealed: Before, the change, and the question in place of After. */
export function OpenPrediction(props: Props) {
  const { setup, titles, medium, form, question, background, retryButton } = props;
  const { t, i18n } = useTranslation('experiment');
  const [table, setTable] = useState(false);
  const { picture, vars } = setup.variant;
  const { lead, language } = setup.experiment;
  const state = withheld(props.state);
  const heads = runHeads(state, [{ ...titles[0]!, name: t('beforeAfter:before') }], i18n.language);
  const stage = (
    <div className="predict-stage" data-direction={directionOf(picture, false)}>
      <div className="experiment-picture">
        <Guard what="panel">
          <Runs {...{ picture, state, heads, medium, table }} isWithheld />
        </Guard>
        {retryButton}
      </div>
      <QuestionCard {...props} />
    </div>
  );
  const caption = (
    <div className="experiment-caption predict-caption prose">
      <p>
        <b>{t('predict.guess')}</b> {t('predict.then')}
      </p>
      {traitsOf(picture).hasTimeAxis && (
        <Button look="link" data-id="experiment/table" onClick={() => setTable(!table)}>
          {t(table ? 'picture' : 'table')}
        </Button>
      )}
    </div>
  );
  if (form !== 'wide')
    return (
      <>
        {question}
        {form === 'slide' && lead && (
          <p className="predict-situation">
            <ExperimentText text={lead} {...{ vars, language }} />
          </p>
        )}
        {stage}
        {medium !== 'slide' && caption}
        {background}
      </>
    );
  return (
    <>
      <section className="experiment-side" aria-label={t('controls')}>
        {question}
        <ControlPanel setup={setup} marks={{}} />
        {background}
      </section>
      {stage}
      {caption}
    </>
  );
}
