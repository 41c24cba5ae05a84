import { useEffect } from 'react';
import { litHop, usePlayback } from '../stores/playback.ts';

/** Highlights both ends of the current hop by setting a class outside React. */
export function useLitEnds(): void {
  const hop = usePlayback(litHop);
  const key = hop ? hop.pairs.flatMap((p) => [p.from, p.to]).join(' ') : '';
  useEffect(() => {
    const found = key
      .split(' ')
      .flatMap((a) => [...document.querySelectorAll(`[data-actor="${CSS.escape(a)}"]`)]);
    for (const el of found) el.classList.add('live');
    return () => {
      for (const el of found) el.classList.remove('live');
    };
  }, [key]);
}
