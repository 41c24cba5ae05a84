import { useLayoutEffect, useRef } from 'react';
import { useBox } from '../../base/draw/useBox.ts';
import { SLIDE } from './Deck.ts';

/** Shows a copy of an element, which keeps the size of the original. */
export function Copy({ of, className }: { of: Element; className: string }) {
  const box = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const element = box.current!;
    element.replaceChildren(...element.ownerDocument.importNode(of, true).childNodes);
  }, [of]);
  return <div className={`${className} copy`} ref={box} />;
}

/** Shows a photograph of a slide in the width of its place. */
export function SlideCopy({ of }: { of: Element | undefined }) {
  const [{ width }, setBox] = useBox();
  return (
    <div className="slide-copy surface" ref={setBox} data-id="slide/copy" inert>
      <div style={{ ...SLIDE, scale: String(width / SLIDE.width) }}>
        {of && <Copy of={of} className="lecture-slide" />}
      </div>
    </div>
  );
}
