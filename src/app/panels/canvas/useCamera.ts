import type { ReactFlowInstance, Viewport } from '@xyflow/react';
import { type RefObject, useCallback, useEffect, useMemo, useRef, useState } from 'react';
import { fitted } from '../../base/graph/viewport.ts';
import { prefersLessMotion } from '../../base/kit/prefersLessMotion.ts';
import type { Size } from '../../base/kit/geometry.ts';

/** What a picture adds to the camera's behaviour. */
interface Options<Picture> {
  /** The zoom below which the picture is not fitted; the rest is then reached by dragging. */
  readonly leastZoom?: number | undefined;
  /** Is called with the visible area once the camera stops. */
  readonly look?: (picture: Picture, window: Viewport & Size) => void;
  /** Is called when the whole picture is asked for. */
  readonly forget?: () => void;
  /** Returns the viewport for a changed picture, if the one that the visitor chose does not suit it. */
  readonly carryOver?: (
    was: Picture,
    now: Picture,
    window: Viewport & Size,
  ) => Viewport | undefined;
}

/** The room that is kept around a revealed element, px. */
const REVEAL_MARGIN = 72;

/** Returns how far to move a span so that it lies within another, with as much of a margin as fits if it had to move. */
function shiftInto(from: number, to: number, least: number, most: number): number {
  if (from < least)
    return Math.max(least - from, Math.min(least - from + REVEAL_MARGIN, most - to));
  return to > most ? Math.max(most - to - REVEAL_MARGIN, least - from) : 0;
}

/** Returns the viewport nearest to `goal` that shows an element, which is measured in the viewport `now`. */
function showing(element: Element, box: Element, now: Viewport, goal: Viewport): Viewport {
  const [part, frame] = [element.getBoundingClientRect(), box.getBoundingClientRect()];
  const scale = goal.zoom / now.zoom;
  const left = goal.x + (part.left - frame.left - now.x) * scale;
  const top = goal.y + (part.top - frame.top - now.y) * scale;
  const right = shiftInto(left, left + part.width * scale, -1, frame.width + 1);
  const down = shiftInto(top, top + part.height * scale, -1, frame.height + 1);
  return right === 0 && down === 0 ? goal : { ...goal, x: goal.x + right, y: goal.y + down };
}

/** The camera's interface for the diagram and its tools. */
export interface Camera {
  readonly setBox: (el: HTMLDivElement | null) => void;
  readonly setFlow: (flow: ReactFlowInstance) => void;
  /** The initial viewport. Is undefined until the panel is measured. */
  readonly start: Viewport | undefined;
  /** The visitor has moved the camera. */
  readonly moved: boolean;
  readonly fit: () => void;
  readonly onMove: (e: unknown) => void;
  readonly onMoveEnd: (e: unknown, v: Viewport) => void;
  readonly zoomBy: (factor: number) => void;
  /** Pans to an element of the picture that is out of sight. */
  readonly reveal: (element: Element) => void;
}

/** A pan that only revealed an element is undone once the whole picture fits. The user's moves are kept. */
type Mover = 'user' | 'reveal' | undefined;

type MoveTo = (...move: Parameters<ReactFlowInstance['setViewport']>) => void;

function useMover(flow: RefObject<ReactFlowInstance | undefined>) {
  const mover = useRef<Mover>(undefined);
  const [isMoved, setMoved] = useState(false);
  /** Where the last fit or pan leads. A pan from anywhere else would stop a fit at a halfway zoom. */
  const goal = useRef<Viewport>(undefined);
  const setMover = useCallback((by: Mover): void => {
    if (by === 'user') goal.current = undefined;
    if (by !== 'reveal' || !mover.current) mover.current = by;
    setMoved(by !== undefined);
  }, []);
  const moveTo = useCallback<MoveTo>(
    (viewport, options) => {
      goal.current = viewport;
      void flow.current?.setViewport(viewport, options);
    },
    [flow],
  );
  return { mover, isMoved, setMover, goal, moveTo };
}

function useResize(box: Element | null, onResize: () => void): void {
  useEffect(() => {
    if (!box) return;
    const observer = new ResizeObserver(onResize);
    observer.observe(box);
    return () => observer.disconnect();
  }, [box, onResize]);
}

/** Returns the moves of the camera that are not drags. */
function useMoves(
  flow: RefObject<ReactFlowInstance | undefined>,
  box: Element | null,
  { setMover, goal, moveTo }: ReturnType<typeof useMover>,
): Pick<Camera, 'zoomBy' | 'reveal'> {
  return useMemo(
    () => ({
      zoomBy(factor) {
        setMover('user');
        void flow.current?.zoomTo(flow.current.getZoom() * factor, { duration: 120 });
      },
      reveal(element) {
        if (!box || !flow.current || !element.isConnected) return;
        const now = flow.current.getViewport();
        const from = goal.current ?? now;
        const to = showing(element, box, now, from);
        if (to !== from) setMover('reveal');
        // A click can have stopped the camera on its way, so an element that is hidden now needs a move too.
        else if (showing(element, box, now, now) === now) return;
        moveTo(to, { duration: prefersLessMotion() ? 0 : 300, interpolate: 'linear' });
      },
    }),
    [flow, box, setMover, goal, moveTo],
  );
}

/**
 * Keeps the whole diagram in view while its panel changes size, until the visitor moves the camera;
 * `fit` restores that behaviour. The camera moves only on request.
 */
export function useCamera<Picture extends Size>(
  l: Picture,
  { leastZoom, look, forget, carryOver }: Options<Picture>,
): Camera {
  const [box, setElement] = useState<HTMLDivElement | null>(null);
  const [start, setStart] = useState<Viewport>();
  const setBox = useCallback(
    (el: HTMLDivElement | null): void => {
      setElement(el);
      if (el) setStart((old) => old ?? fitted(l, el.clientWidth, el.clientHeight, leastZoom));
    },
    [l, leastZoom],
  );
  const flow = useRef<ReactFlowInstance>(undefined);
  // The layout can change before React Flow has initialised; the camera is fitted again then.
  const [ready, setReady] = useState(false);
  const moving = useMover(flow);
  const { mover, isMoved, setMover, moveTo } = moving;
  const apply = useCallback(
    (duration: number): void => {
      if (!ready || !box || box.clientWidth === 0) return;
      moveTo(fitted(l, box.clientWidth, box.clientHeight, leastZoom), { duration });
    },
    [l, box, leastZoom, ready, moveTo],
  );
  const followSize = useCallback((): void => {
    const fits = l.height * (leastZoom ?? 0) <= box!.clientHeight;
    if (mover.current === 'reveal' && fits) setMover(undefined);
    if (!mover.current) apply(0);
  }, [l, box, leastZoom, apply, mover, setMover]);
  useResize(box, followSize);
  const before = useRef(l);
  useEffect(() => {
    const was = before.current;
    before.current = l;
    const f = flow.current;
    if (!mover.current) return apply(0);
    if (!f || !box) return;
    const size = { width: box.clientWidth, height: box.clientHeight };
    const next = carryOver?.(was, l, { ...f.getViewport(), ...size });
    if (next) moveTo(next);
  }, [apply, l, box, carryOver, mover, moveTo]);
  const fit = useCallback((): void => {
    setMover(undefined);
    forget?.();
    apply(prefersLessMotion() ? 0 : 300);
  }, [apply, forget, setMover]);
  const onMoveEnd = useCallback(
    (_: unknown, v: Viewport): void => {
      if (!mover.current || !box) return;
      look?.(l, { ...v, width: box.clientWidth, height: box.clientHeight });
    },
    [l, look, box, mover],
  );
  const onMove = useCallback((e: unknown): void => void (e && setMover('user')), [setMover]);
  const { zoomBy, reveal } = useMoves(flow, box, moving);
  const setFlow = useCallback((f: ReactFlowInstance): void => {
    flow.current = f;
    setReady(true);
  }, []);
  return useMemo(
    () => ({ setBox, setFlow, start, moved: isMoved, fit, onMove, onMoveEnd, zoomBy, reveal }),
    [setBox, setFlow, start, isMoved, fit, onMove, onMoveEnd, zoomBy, reveal],
  );
}
