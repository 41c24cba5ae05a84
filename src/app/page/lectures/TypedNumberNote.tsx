import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { clearTypedNumber, useTypedNumber } from './typedNumber.ts';
import './typedNumber.css';

interface Props {
  readonly last: number;
  /** The window that shows the note. */
  readonly where?: Window | undefined;
}

/** Shows the slide number that is being typed, or that the lecture has no such slide. */
export function TypedNumberNote({ last, where = window }: Props) {
  const { t } = useTranslation('lecture');
  const { digits, isRefused } = useTypedNumber();
  useEffect(() => {
    // After a click, Enter must not go to a number that was left unfinished.
    where.addEventListener('pointerdown', clearTypedNumber);
    return () => {
      where.removeEventListener('pointerdown', clearTypedNumber);
      clearTypedNumber();
    };
  }, [where]);
  if (digits === '') return null;
  return (
    <output className="typed-number surface" data-id="lecture/typed-number">
      {t(isRefused ? 'noSuchSlide' : 'goToSlide', { number: digits, last })}
    </output>
  );
}
