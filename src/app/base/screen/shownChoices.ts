import { useEffect } from 'react';
import type { ViewChoices } from '../../../course/lessons/lecture/picture.ts';

const shown = new Map<keyof ViewChoices, unknown>();

/** Notes a choice that a live view keeps in its own state, so that a slide can have it too. */
export function useShownChoice<Name extends keyof ViewChoices>(
  name: Name,
  choice: ViewChoices[Name],
): void {
  useEffect(() => {
    if (choice === undefined || choice === false || choice === '') return undefined;
    shown.set(name, choice);
    return () => void shown.delete(name);
  }, [name, choice]);
}

/** Returns the choices of the components on screen, if they have any. */
export function shownChoices(): ViewChoices | undefined {
  return shown.size > 0 ? Object.fromEntries(shown) : undefined;
}
