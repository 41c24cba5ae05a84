import { type RefObject, useEffect } from 'react';

/** Sets `--wire-level` to the height at which the diagram's wire arrives, because one line could miss it. */
export function useWireLevel(browser: RefObject<HTMLElement | null>, isOneLine: boolean): void {
  useEffect(() => {
    const element = browser.current;
    const body = element?.closest('.application-body');
    if (!isOneLine || !element || !body) return undefined;
    let frame = 0;
    const measure = (): void => {
      frame = 0;
      const wire = body.querySelector<SVGPathElement>('[data-lead] path');
      const matrix = wire?.getScreenCTM();
      if (!wire || !matrix) return void element.style.removeProperty('--wire-level');
      const level = wire.getPointAtLength(0).y * matrix.d + matrix.f;
      element.style.setProperty('--wire-level', `${level - body.getBoundingClientRect().top}px`);
    };
    const observer = new MutationObserver(() => void (frame ||= requestAnimationFrame(measure)));
    observer.observe(body, { subtree: true, childList: true, attributeFilter: ['style', 'd'] });
    measure();
    return () => {
      observer.disconnect();
      cancelAnimationFrame(frame);
    };
  }, [browser, isOneLine]);
}
