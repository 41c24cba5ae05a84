import { create } from 'zustand';
import type { OutlineEntry } from '../../../course/lessons/lecture/outline.ts';
import { meantFor } from '../../base/kit/keys.ts';
import type { Place } from './Walk.ts';

const DIGITS_MAX = 4;
const NOTHING = { digits: '', isRefused: false };

/** The digits of the slide number that is being typed, and whether Enter has found no such slide. */
export const useTypedNumber = create(() => NOTHING);

/** Forgets the typed digits. */
export function clearTypedNumber(): void {
  useTypedNumber.setState(NOTHING);
}

function type(digits: string): void {
  useTypedNumber.setState({ digits: digits.slice(0, DIGITS_MAX), isRefused: false });
}

/** Returns what a key does to the typed number, if anything. Any other key forgets the number, and keeps its own meaning. */
export function numberAction(
  e: KeyboardEvent,
  outline: readonly OutlineEntry[],
  moveTo: (place: Place) => void,
): (() => void) | undefined {
  const { digits, isRefused } = useTypedNumber.getState();
  const isPlain = !e.ctrlKey && !e.metaKey && !e.altKey;
  if (/^\d$/.test(e.key) && isPlain && !meantFor(e))
    return () => type(isRefused ? e.key : digits + e.key);
  // Some keyboards need Shift for a digit.
  if (digits === '' || e.key === 'Shift') return undefined;
  if (e.key === 'Escape') return clearTypedNumber;
  if (e.key === 'Backspace') return () => type(digits.slice(0, -1));
  if (e.key !== 'Enter') {
    clearTypedNumber();
    return undefined;
  }
  const number = Number(digits);
  const step = outline.findIndex(({ first, last }) => first <= number && number <= last);
  if (step < 0)
    return () =>
      useTypedNumber.setState({ isRefused: !isRefused, digits: isRefused ? '' : digits });
  return () => {
    clearTypedNumber();
    moveTo({ step, slide: number - outline[step]!.first });
  };
}
