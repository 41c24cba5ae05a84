import { use, useEffect, useState } from 'react';
import type { Size } from '../../../base/kit/geometry.ts';
import { useView } from '../../../base/stores/viewStore.ts';
import { Reveal } from '../Reveal.ts';

/** Returns whether the panel got its size while the inspector was open. The size changes a frame later than the selection. */
export function useBesideInspector({ width, height }: Size): boolean {
  const isOpen = useView((s) => s.selected !== '');
  const [last, setLast] = useState({ width, height, isOpen: false });
  if (last.width === width && last.height === height) return last.isOpen;
  setLast({ width, height, isOpen });
  return isOpen;
}

/** Brings the selected thing into view where the inspector or a phone leaves the diagram little room. */
export function SelectionInView({ root }: { root: HTMLElement }): null {
  const reveal = use(Reveal);
  useEffect(() => {
    // The camera fits the new drawing first.
    const frame = requestAnimationFrame(() => {
      const selected = root.querySelector('[aria-selected="true"]');
      if (selected) reveal(selected);
    });
    return () => cancelAnimationFrame(frame);
  }, [root, reveal]);
  return null;
}
