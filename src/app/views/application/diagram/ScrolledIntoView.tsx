import { reveal } from '../../../base/kit/reveal.ts';
import { rectStyle } from '../../../base/kit/geometry.ts';
import type { Subject } from './subjectIn.ts';

/** A ref that keeps its element in view on a phone, where the editor and the picture take turns in having the height. */
export function keepRevealed(mark: HTMLElement): () => void {
  const observer = new ResizeObserver(() => reveal(mark));
  observer.observe(mark.closest('.application-page') ?? mark);
  reveal(mark);
  return () => observer.disconnect();
}

/** Scrolls a phone to a part of a drawing. */
export function ScrolledIntoView({ subject: { id, box } }: { readonly subject: Subject }) {
  return (
    <span key={`${id} ${box.y}`} ref={keepRevealed} className="dg-subject" style={rectStyle(box)} />
  );
}
