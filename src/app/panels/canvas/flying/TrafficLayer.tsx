import { useReactFlowStoreApi } from '@xyflow/react';
import { useEffect, useRef } from 'react';
import { labelBoxes } from '../../../base/graph/labels.ts';
import type { Layout } from '../../../base/graph/layout.ts';
import { queueOf } from '../../../base/graph/queue.ts';
import { useEveryFrame } from '../../../base/stores/everyFrame.ts';
import { useSlowPage } from '../../../base/stores/motion.ts';
import { traffic } from '../../../base/stores/traffic.ts';
import { openMessage, useView } from '../../../base/stores/viewStore.ts';
import { watchLook } from '../drawOn.ts';
import { useLitWays, useWaitingCount } from '../useLitWays.ts';
import type { Sight } from './ToPainter.ts';
import { TrafficScreen } from './TrafficScreen.ts';

/** Opens a mark's message on click while the clock is paused. Returns a cleanup function. */
function choosing(el: HTMLCanvasElement, screen: TrafficScreen, look: () => Sight): () => void {
  const stage = el.parentElement!;
  const under = (e: MouseEvent) => {
    if (!traffic.frozen) return undefined;
    const box = el.getBoundingClientRect();
    return screen.at(e.clientX - box.left, e.clientY - box.top, look());
  };
  const choose = (e: MouseEvent): void => {
    const flight = under(e);
    if (!flight) return;
    e.stopPropagation();
    openMessage(flight.message);
  };
  const point = (e: MouseEvent): void => {
    stage.classList.toggle('onmark', under(e) !== undefined);
  };
  stage.addEventListener('click', choose, true);
  stage.addEventListener('mousemove', point);
  return () => {
    stage.removeEventListener('click', choose, true);
    stage.removeEventListener('mousemove', point);
  };
}

/** Renders moving messages on one canvas above the cards, drawn by a worker. */
export function TrafficLayer({ layout }: { layout: Layout }) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const screen = useRef<TrafficScreen>(undefined);
  const { viewportStore } = useReactFlowStoreApi();
  const latestLayout = useRef(layout);
  useEveryFrame(layout.details);
  useEffect(() => {
    const el = canvas.current!;
    const motion = window.matchMedia('(prefers-reduced-motion: reduce)');
    const s = new TrafficScreen(el, latestLayout.current);
    screen.current = s;
    const look = (): Sight => {
      const [x, y, zoom] = viewportStore.getState().transform;
      const { clientWidth: width, clientHeight: height } = el;
      const { devicePixelRatio: ratio } = window;
      const { hidden } = useView.getState();
      const slow = useSlowPage.getState();
      return { x, y, zoom, width, height, ratio, still: motion.matches, slow, hidden };
    };
    const seen = (): void => s.look(look());
    const change = (): void => s.change();
    traffic.watchers.add(change);
    motion.addEventListener('change', seen);
    const stops = [
      watchLook(el, seen, () => s.recolour()),
      viewportStore.subscribe((now, was) => {
        if (now.transform !== was.transform) seen();
      }),
      useView.subscribe((now, was) => {
        if (now.hidden !== was.hidden) seen();
      }),
      useSlowPage.subscribe(seen),
      choosing(el, s, look),
    ];
    s.recolour();
    s.change();
    return () => {
      traffic.watchers.delete(change);
      motion.removeEventListener('change', seen);
      stops.forEach((f) => f());
      s.end();
    };
  }, [viewportStore]);
  useEffect(() => {
    latestLayout.current = layout;
    screen.current?.layOut(layout);
  }, [layout]);
  const { flag } = useLitWays(layout);
  const waiting = useWaitingCount();
  useEffect(() => {
    screen.current?.spare([
      ...labelBoxes(layout),
      queueOf(layout, waiting),
      ...(flag ? [flag.box] : []),
    ]);
  }, [layout, flag, waiting]);
  return <canvas ref={canvas} className="traffic" aria-hidden="true" />;
}
