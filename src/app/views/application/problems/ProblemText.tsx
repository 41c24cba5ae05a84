import type { ReactNode } from 'react';
import { useId } from 'react';
import { useTranslation } from 'react-i18next';
import type { Finding } from '../../../../protocol/problems.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { late } from '../../../base/kit/late.tsx';
import { ProblemNumber } from '../../../base/kit/ProblemNumber.tsx';
import { RichText } from '../../../base/kit/RichText.tsx';
import { useProblems } from '../../../base/stores/problemStore.ts';
import { can } from '../../../base/stores/permissions.ts';
import { useWorded } from '../../../base/i18n/useWorded.ts';
import { openSubview, useCanExplain } from '../openSubview.ts';
import { pictureOf } from './pictureOf.ts';
import './problems.css';
import { RemedyButton } from './RemedyButton.tsx';
import { RemedyCommand } from './RemedyCommand.tsx';

const LateDetails = late(async () => (await import('./ProblemDetails.tsx')).ProblemDetails);

interface Props {
  readonly problem: Finding;
  /** Is called when a button is pressed. */
  readonly onTake?: () => void;
  /** It is shown in the picture that explains it, so it needs no link there. */
  readonly isInPicture?: boolean;
  /** Adds its line and its command, for which a callout is too small. */
  readonly isDetailed?: boolean;
  /** Is placed after the button. */
  readonly children?: ReactNode;
}

/** Renders the wrong line under its file, and the line of the log. */
function Quote({ source, log }: NonNullable<Finding['component']>) {
  return (
    <>
      {source && (
        <figure className="problem-quote" translate="no">
          <figcaption>
            {source.file}
            {source.line && `:${source.line}`}
          </figcaption>
          {source.text && <code>{source.text}</code>}
        </figure>
      )}
      {log && <samp className="problem-log">{log}</samp>}
    </>
  );
}

/** Renders a problem's number, sentence and button, as the cells of a `.problem`. */
export function ProblemText({ problem, onTake, isDetailed, isInPicture, children }: Props) {
  const { t } = useTranslation('problems');
  const worded = useWorded();
  const n = useProblems((all) => all.indexOf(problem) + 1);
  const sentence = useId();
  const explaining = pictureOf(problem);
  const picture = useCanExplain(explaining?.show) && !isInPicture ? explaining : undefined;
  return (
    <>
      <ProblemNumber n={n} tone={problem.tone} />
      <p id={sentence}>
        <span className="sr">{t('numbered', { n })} </span>
        <RichText text={worded(problem.says)} />
      </p>
      {problem.component && <Quote {...problem.component} />}
      {problem.caveat && (
        <p id={`${sentence}caveat`} className="problem-caveat">
          <RichText text={worded(problem.caveat)} />
        </p>
      )}
      <div className="problem-buttons flex-wrap">
        {can('change') ? (
          <RemedyButton
            problem={problem}
            dataId={`remedy/${problem.id}`}
            describedBy={problem.caveat ? `${sentence} ${sentence}caveat` : sentence}
            onTake={onTake}
          />
        ) : (
          <RemedyCommand problem={problem} />
        )}
        {picture && (
          <Button
            look="link"
            data-id={`picture/${problem.id}`}
            aria-describedby={sentence}
            onClick={() => {
              onTake?.();
              openSubview(picture.show, picture.subject);
            }}
          >
            {t(`picture.${picture.show}`)}
          </Button>
        )}
        {children}
      </div>
      {isDetailed && <LateDetails problem={problem} onLeave={onTake} />}
    </>
  );
}
