import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { clearTypedNumber, useTypedNumber } from './typedNumber.ts';
import './typedNumber.css';

/** Shows the slide number that is being typed, or that the lecture has no such slide. */
export function TypedNumberNote({ last }: { last: number }) {
  const { t } = useTranslation('lecture');
  const { digits, isRefused } = useTypedNumber();
  useEffect(() => {
    // After a click, Enter must not go to a number that was left unfinished.
    window.addEventListener('pointerdown', clearTypedNumber);
    return () => {
      window.removeEventListener('pointerdown', clearTypedNumber);
      clearTypedNumber();
    };
  }, []);
  if (digits === '') return null;
  return (
    <output className="typed-number surface" data-id="lecture/typed-number">
      {t(isRefused ? 'noSuchSlide' : 'goToSlide', { number: digits, last })}
    </output>
  );
}
