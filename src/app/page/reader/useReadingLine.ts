import { useEffectEvent, useLayoutEffect, useRef, useState } from 'react';
import { selectPassage } from '../lectures/articleStore.ts';
import type { Passage } from './passages.ts';
import { ReadingLine } from './ReadingLine.ts';
import { topInStaticPage } from './staticPage.ts';

/** Connects the selected passage with the scroll position. Returns the `ref` of the element that scrolls. */
export function useReadingLine(passages: readonly Passage[], index: number) {
  const scroller = useRef<HTMLElement>(null);
  const line = useRef<ReadingLine>(undefined);
  /** The ID of the passage that need not be scrolled to. */
  const inView = useRef('');
  const select = useEffectEvent((chosen: number | undefined, isInView: boolean) => {
    const passage = chosen !== index && passages[chosen ?? -1];
    if (!passage) return;
    if (isInView) inView.current = passage.id;
    selectPassage(passage);
  });
  useLayoutEffect(() => {
    const element = scroller.current!;
    const own = (line.current = new ReadingLine(element));
    const onFocus = (event: Event): void => {
      const target = event.target as Element;
      const all = [...element.querySelectorAll('.passage')];
      // A scroll's event comes with the next frame, and must not undo a choice that was made after it.
      if (target !== element) own.scrolled();
      // Text must not move while the pointer selects it.
      select(all.indexOf(target.closest('.passage')!), !target.matches(':focus-visible'));
    };
    const listening = new AbortController();
    const { signal } = listening;
    element.addEventListener('scroll', () => select(own.scrolled(), true), { signal });
    element.addEventListener('focusin', onFocus, { signal });
    const observer = new ResizeObserver(() => own.hold());
    observer.observe(element.querySelector('article')!);
    // The keys scroll only what has the focus. An embed must not take it from its host.
    if (window.top === window) element.focus({ preventScroll: true });
    return () => {
      listening.abort();
      observer.disconnect();
    };
  }, []);
  const { id } = passages[index]!;
  // The HTML page is gone by the time that effects run.
  const [staticTop] = useState(() => topInStaticPage(id));
  useLayoutEffect(() => {
    line.current!.hold(index);
    if (inView.current === '' && staticTop !== undefined) line.current!.put(index, staticTop);
    else if (inView.current !== id) line.current!.reveal(index, inView.current !== '');
    inView.current = id;
  });
  return scroller;
}
