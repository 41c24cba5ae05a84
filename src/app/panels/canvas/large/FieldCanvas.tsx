import { useEffect, useRef } from 'react';
import type { Drawing } from '../drawOn.ts';
import { drawOn } from '../drawOn.ts';
import type { Painting } from './paintField.ts';
import { paintField } from './paintField.ts';

interface Props extends Omit<Painting, 'top'> {
  readonly scroller: HTMLElement;
}

/** Draws the part of the field that is scrolled into view. */
export function FieldCanvas({ scroller, field, names, grid, fateOf, height }: Props) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const drawing = useRef<Drawing>(undefined);
  const wanted = useRef<Omit<Painting, 'top'>>(undefined);
  useEffect(() => {
    let painted: Painting | undefined;
    const own = drawOn(canvas.current!, (g, fresh) => {
      const painting = { ...wanted.current!, top: Math.round(scroller.scrollTop) };
      paintField(g, painting, fresh ? undefined : painted);
      painted = painting;
      return false;
    });
    drawing.current = own;
    scroller.addEventListener('scroll', own.ask);
    return () => {
      scroller.removeEventListener('scroll', own.ask);
      own.end();
    };
  }, [scroller]);
  useEffect(() => {
    wanted.current = { field, names, grid, fateOf, height };
    drawing.current?.ask();
  }, [field, names, grid, fateOf, height]);
  return <canvas ref={canvas} style={{ height }} aria-hidden="true" />;
}
