import { useReactFlowStoreApi } from '@xyflow/react';
import { useEffect, useRef } from 'react';
import type { Layout } from '../../../base/graph/layout.ts';
import { rowListeners } from '../../../base/stores/rowListeners.ts';
import { TileScreen } from './TileScreen.ts';

/** Draws the marks of hundreds of Pods on a canvas. Their DOM items are named but invisible. */
export function TileMarks({ layout }: { layout: Layout }) {
  const box = useRef<HTMLDivElement>(null);
  const { viewportStore } = useReactFlowStoreApi();
  useEffect(() => {
    const canvases = [0, 1].map(() => document.createElement('canvas'));
    const [near, far] = canvases as [HTMLCanvasElement, HTMLCanvasElement];
    box.current!.replaceChildren(...canvases);
    const screen = new TileScreen(near, far, layout, () => {
      const [x, y, zoom] = viewportStore.getState().transform;
      return { x, y, zoom };
    });
    const stops = [...layout.places.keys()].map((name) =>
      rowListeners.listen(`on/${name}`, () => {
        screen.change(name);
        return false;
      }),
    );
    stops.push(
      viewportStore.subscribe((now, was) => {
        if (now.transform !== was.transform) screen.move();
      }),
      () => screen.end(),
    );
    return () => stops.forEach((f) => f());
  }, [viewportStore, layout]);
  return <div ref={box} className="tilemarks" aria-hidden="true" />;
}
