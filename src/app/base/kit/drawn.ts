// The parts of the page report what they are still waiting for, so a move knows when its item is drawn.
import { useCallback, useLayoutEffect } from 'react';
import { create } from 'zustand';

interface Drawing {
  /** The number of parts that wait for their code, their data or their size. */
  readonly waiting: number;
  /** The number of errors and questions, which the user must see although the item is not drawn. */
  readonly obstacles: number;
}

/** What the page is still waiting for. */
export const useDrawing = create<Drawing>(() => ({ waiting: 0, obstacles: 0 }));

function count(name: keyof Drawing): () => void {
  const add = (amount: number): void =>
    useDrawing.setState((drawing) => ({ [name]: drawing[name] + amount }));
  add(1);
  return () => add(-1);
}

/** Reports whether a component still lacks its picture. */
export function useWaiting(isWaiting: boolean): void {
  useLayoutEffect(() => {
    return isWaiting ? count('waiting') : undefined;
  }, [isWaiting]);
}

/** The `ref` of an error or a question. */
export const obstacle = (): (() => void) => count('obstacles');

/** The `ref` of an element that takes the place of a picture. */
export function placeholder(element: HTMLElement | null): (() => void) | undefined {
  if (!element) return undefined;
  element.dataset['waiting'] = '';
  const release = count('waiting');
  return () => {
    delete element.dataset['waiting'];
    release();
  };
}

/** Returns the `ref` of an element that waits as long as it is empty. It passes the element on. */
export function useAwaitedContent(setElement: (element: HTMLElement | null) => void) {
  return useCallback(
    (element: HTMLElement | null) => {
      if (!element) return undefined;
      let release: (() => void) | undefined;
      const check = (): void => {
        if (!element.hasChildNodes()) return void (release ??= count('waiting'));
        release?.();
        release = undefined;
      };
      const observer = new MutationObserver(check);
      observer.observe(element, { childList: true });
      element.dataset['awaitsContent'] = '';
      check();
      setElement(element);
      return () => {
        observer.disconnect();
        release?.();
        setElement(null);
      };
    },
    [setElement],
  );
}

/** Returns whether the pictures in an element, or in a copy of one, have all that they need. */
export function isDrawn(element: Element): boolean {
  return !element.querySelector('[data-waiting], [data-awaits-content]:empty');
}
