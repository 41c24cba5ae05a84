import { type ReactNode, useId } from 'react';
import { useTranslation } from 'react-i18next';
import type { Finding } from '../../../../protocol/problems.ts';
import { useWorded } from '../../../base/i18n/useWorded.ts';
import { ProblemNumber } from '../../../base/kit/ProblemNumber.tsx';
import { RichText } from '../../../base/kit/RichText.tsx';
import './problems.css';

interface Props {
  readonly problem: Finding;
  /** Its number among the problems, from 1. */
  readonly n: number;
  /** Returns its buttons, given the IDs of its sentence and of its caveat. */
  readonly buttons?: (sentence: string, caveat: string) => ReactNode;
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

/** Renders a problem's number and sentence, as the cells of a `.problem`. */
export function ProblemText({ problem, n, buttons }: Props) {
  const { t } = useTranslation('problems');
  const worded = useWorded();
  const sentence = useId();
  const caveat = `${sentence}caveat`;
  return (
    <>
      <ProblemNumber n={n} tone={problem.tone} />
      <p id={sentence}>
        <span className="sr">{t('numbered', { n })} </span>
        <RichText text={worded(problem.says)} />
      </p>
      {problem.component && <Quote {...problem.component} />}
      {problem.caveat && (
        <p id={caveat} className="problem-caveat">
          <RichText text={worded(problem.caveat)} />
        </p>
      )}
      {buttons?.(sentence, caveat)}
    </>
  );
}
