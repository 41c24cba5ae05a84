import { useEffect, useMemo, useReducer, useRef } from 'react';
import { watchLook } from '../drawOn.ts';
import { useMedia } from '../../../base/kit/useMedia.ts';
import { rectStyle, type Rect, type Size } from '../../../base/kit/geometry.ts';
import { allColours } from '../../../base/kit/paintMark.ts';
import { useSlowPage } from '../../../base/stores/motion.ts';
import { useTime } from '../../../base/stores/timeStore.ts';
import { useView } from '../../../base/stores/viewStore.ts';
import type { Drops, Strand } from './Strand.ts';
import type { ToLoadPainter } from './LoadPainter.ts';
import './movingRibbons.css';

/** The canvases end on this grid, so that their size rarely changes. */
const GRID_PX = 32;

function boxAround(strands: readonly Drops[], { width, height }: Size): Rect {
  const points = strands.flatMap((s) => s.points);
  const range = (axis: 0 | 1, most: number): readonly [number, number] => {
    const cells = points.map((p) => p[axis] / GRID_PX);
    const from = Math.floor(Math.min(...cells) - 0.5) * GRID_PX;
    return [from, Math.min(most, Math.ceil(Math.max(...cells) + 0.5) * GRID_PX) - from];
  };
  const [[x, w], [y, h]] = [range(0, width), range(1, height)];
  return { x, y, w, h };
}

const NONE: readonly never[] = [];

interface Props {
  readonly strands?: readonly Strand[];
  /** Drops on lines that the picture draws itself, in solid colors. */
  readonly drops?: readonly Drops[];
  readonly places: Size;
}

/** The loads in motion. A worker paints them. */
export function MovingRibbons({ strands = NONE, drops = NONE, places }: Props) {
  const element = useRef<HTMLDivElement>(null);
  const worker = useRef<Worker>(undefined);
  const [look, renew] = useReducer((n: number) => n + 1, 0);
  const isReduced = useMedia('(prefers-reduced-motion: reduce)');
  const running = useTime((s) => s.running);
  // At the highest pace, the time for drawing is taken from the simulation.
  const isAtMax = useView((s) => s.pace === 'max');
  const isSlow = useSlowPage() || isAtMax;
  const motion = isReduced || !running ? 'still' : isSlow ? 'slow' : 'full';
  const box = useMemo(() => boxAround([...strands, ...drops], places), [strands, drops, places]);
  useEffect(() => {
    const el = element.current!;
    const painter = new Worker(new URL('./loadWorker.ts', import.meta.url), { type: 'module' });
    const add = () => el.appendChild(document.createElement('canvas')).transferControlToOffscreen();
    const canvases = { ribbons: add(), drops: add() } satisfies ToLoadPainter;
    painter.postMessage(canvases, Object.values(canvases));
    worker.current = painter;
    const unwatch = watchLook(el, renew, renew);
    return () => {
      unwatch();
      painter.terminate();
      el.replaceChildren();
    };
  }, []);
  useEffect(() => {
    const colours = { ...allColours(), frame: getComputedStyle(element.current!).color };
    const zoom = element.current!.getBoundingClientRect().width / box.w || 1;
    const picture = { strands, drops, box, ratio: window.devicePixelRatio * zoom, colours };
    worker.current?.postMessage({ ...picture, motion } satisfies ToLoadPainter);
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- a new theme or zoom needs a new picture
  }, [strands, drops, box, motion, look]);
  return (
    <div
      ref={element}
      className="load-stream"
      data-id="stream"
      data-motion={motion}
      aria-hidden="true"
      style={rectStyle(box)}
    />
  );
}
