import { useEffect, useRef } from 'react';
import type { Choices } from '../../../course/lessons/experiment/Experiment.ts';
import { prefersLessMotion } from '../../base/kit/prefersLessMotion.ts';

/** After counts as visible with this much room from its heading on, px. */
const VISIBLE_MIN = 160;

/** Scrolls a phone to After when the user's choice has been drawn out of sight. */
export function useAfterInView(root: HTMLElement | null, choices: Choices, isBusy: boolean): void {
  const shown = useRef(choices);
  useEffect(() => {
    if (isBusy || shown.current === choices) return;
    shown.current = choices;
    const scroller = root?.querySelector('.experiment-scroller');
    const heading = scroller?.querySelector('[data-id="run/after"]');
    if (!scroller || !heading) return;
    const top = heading.getBoundingClientRect().top - scroller.getBoundingClientRect().top;
    if (top > scroller.clientHeight - VISIBLE_MIN)
      scroller.scrollBy({ top, behavior: prefersLessMotion() ? 'instant' : 'smooth' });
  }, [root, choices, isBusy]);
}

/** Scrolls a phone to the result of a guess, and holds it there while the pictures are laid out. */
export function useResultInView(root: HTMLElement | null, isRevealed: boolean): void {
  useEffect(() => {
    const picture = root?.querySelector('.experiment-scroller > .experiment-picture');
    if (!isRevealed || !picture) return undefined;
    const observer = new ResizeObserver(() =>
      picture.querySelector('[data-id="run/after"]')?.scrollIntoView(),
    );
    observer.observe(picture);
    const stop = (): void => observer.disconnect();
    window.addEventListener('pointerdown', stop);
    return () => {
      stop();
      window.removeEventListener('pointerdown', stop);
    };
  }, [root, isRevealed]);
}
