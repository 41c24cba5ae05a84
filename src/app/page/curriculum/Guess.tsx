import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../base/kit/Button.tsx';
import './guess.css';

interface Props {
  readonly options: readonly { readonly id: string; readonly text: ReactNode }[];
  /** The ID of the element that has the question. */
  readonly labelledBy: string;
  /** Gets the ID of an option, or undefined if the guess is skipped. */
  readonly onGuess: (chosen: string | undefined) => void;
}

/** The options of a prediction, and the way to skip it. It needs the texts `guess`. */
export function Guess({ options, labelledBy, onGuess }: Props) {
  const { t } = useTranslation('guess');
  return (
    <fieldset className="guess" aria-labelledby={labelledBy}>
      <div className="guess-options">
        {options.map(({ id, text }) => (
          <button key={id} type="button" data-id={`guess/option/${id}`} onClick={() => onGuess(id)}>
            {text}
          </button>
        ))}
      </div>
      <Button look="link" data-id="guess/skip" onClick={() => onGuess(undefined)}>
        {t('skip')}
      </Button>
    </fieldset>
  );
}

interface ResultProps {
  /** The texts of two options. There is none for a skipped guess, or while the result is unknown. */
  readonly chosen: ReactNode;
  readonly result: ReactNode;
  readonly isRight: boolean;
  /** Takes over the focus from the option that has just been clicked. */
  readonly takesFocus?: boolean;
}

const focus = (element: HTMLElement | null): void => element?.focus({ preventScroll: true });

/** A guess beside what happened. A wrong guess gets no mark. */
export function GuessResult({ chosen, result, isRight, takesFocus = false }: ResultProps) {
  const { t } = useTranslation('guess');
  return (
    <output
      ref={takesFocus ? focus : undefined}
      className="guess-result"
      data-id="guess/result"
      tabIndex={-1}
    >
      {chosen && (
        <span>
          {t('chosen')} <b>{chosen}</b>{' '}
        </span>
      )}
      {result && (
        <span>
          {t('result')} <b>{result}</b>
        </span>
      )}
      {isRight && <span className="guess-right"> {t('right')}</span>}
    </output>
  );
}
