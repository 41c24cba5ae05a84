import { useEffect } from 'react';
import type { Hop } from '../../base/story/Hop.ts';

/** Highlights both ends of a hop by setting a class outside React. */
export function useLitEnds(hop: Hop | undefined): void {
  const key = hop ? hop.pairs.flatMap((p) => [p.from, p.to]).join() : '';
  useEffect(() => {
    const found = key
      .split(',')
      .flatMap((a) => [...document.querySelectorAll(`[data-actor="${CSS.escape(a)}"]`)]);
    for (const el of found) el.classList.add('live');
    return () => {
      for (const el of found) el.classList.remove('live');
    };
  }, [key]);
}
