import { createContext, use, useEffect } from 'react';
import type { ViewChoices } from '../../../course/lessons/lecture/picture.ts';
import { useIsPinned } from '../kit/pinnable.ts';

/** The choices of the slide that a component is drawn on. */
export const SlideChoices = createContext<ViewChoices | undefined>(undefined);

const shown = new Map<keyof ViewChoices, unknown>();

/** In the page, notes a component's choice for the next slide and returns it. On a slide, returns the slide's choice. */
export function useShownChoice<Name extends keyof ViewChoices, Own extends ViewChoices[Name]>(
  name: Name,
  own: Own,
): Own | NonNullable<ViewChoices[Name]> {
  const isOnSlide = useIsPinned();
  useEffect(() => {
    if (isOnSlide || own === undefined || own === false || own === '') return undefined;
    shown.set(name, own);
    return () => void shown.delete(name);
  }, [name, own, isOnSlide]);
  return use(SlideChoices)?.[name] ?? own;
}

/** Returns the choices of the components on screen, if they have any. */
export function shownChoices(): ViewChoices | undefined {
  return shown.size > 0 ? Object.fromEntries(shown) : undefined;
}
