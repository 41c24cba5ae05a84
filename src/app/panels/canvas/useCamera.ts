import type { ReactFlowInstance, Viewport } from '@xyflow/react';
import { type RefObject, useCallback, useEffect, useMemo, useRef, useState } from 'react';
import { fitted } from '../../base/graph/focus.ts';
import type { Room } from '../../base/graph/layout.ts';
import { prefersLessMotion } from '../../base/stores/motion.ts';

/** What a picture adds to the camera's behaviour. */
interface Options<Picture> {
  /** The zoom below which the picture is not fitted; the rest is then reached by dragging. */
  readonly leastZoom?: number | undefined;
  /** Is called with the visible area once the camera stops. */
  readonly look?: (picture: Picture, window: Viewport & Room) => void;
  /** Is called when the whole picture is asked for. */
  readonly forget?: () => void;
  /** Returns the viewport for a changed picture, if the one that the visitor chose does not suit it. */
  readonly carryOver?: (
    was: Picture,
    now: Picture,
    window: Viewport & Room,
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

/** Pans to an element that is out of sight, and returns whether it had to. */
function panTo(element: Element, box: Element, flow: ReactFlowInstance): boolean {
  const [part, frame] = [element.getBoundingClientRect(), box.getBoundingClientRect()];
  const right = shiftInto(part.left, part.right, frame.left - 1, frame.right + 1);
  const down = shiftInto(part.top, part.bottom, frame.top - 1, frame.bottom + 1);
  if (right === 0 && down === 0) return false;
  const { x, y, zoom } = flow.getViewport();
  const duration = prefersLessMotion() ? 0 : 300;
  void flow.setViewport({ x: x + right, y: y + down, zoom }, { duration, interpolate: 'linear' });
  return true;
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

function useMover() {
  const mover = useRef<Mover>(undefined);
  const [isMoved, setMoved] = useState(false);
  /** Resolves when the camera has arrived at the whole picture, and never if another move comes first. */
  const fitting = useRef<Promise<unknown>>(undefined);
  const setMover = useCallback((by: Mover): void => {
    fitting.current = undefined;
    if (by !== 'reveal' || !mover.current) mover.current = by;
    setMoved(by !== undefined);
  }, []);
  const setFitting = useCallback((arrival?: Promise<unknown>): void => {
    fitting.current = arrival;
  }, []);
  return { mover, isMoved, setMover, fitting, setFitting };
}

function useResize(box: Element | null, onResize: () => void): void {
  useEffect(() => {
    if (!box) return;
    const observer = new ResizeObserver(onResize);
    observer.observe(box);
    return () => observer.disconnect();
  }, [box, onResize]);
}

/** Returns the moves of the camera that are not drags. Each calls `onMoved`. */
function useMoves(
  flow: RefObject<ReactFlowInstance | undefined>,
  box: Element | null,
  onMoved: (by: Mover) => void,
  fitting: RefObject<Promise<unknown> | undefined>,
): Pick<Camera, 'zoomBy' | 'reveal'> {
  return useMemo(
    () => ({
      zoomBy(factor) {
        onMoved('user');
        void flow.current?.zoomTo(flow.current.getZoom() * factor, { duration: 120 });
      },
      reveal(element) {
        const pan = (): void => {
          if (!box || !flow.current || !element.isConnected) return;
          if (panTo(element, box, flow.current)) onMoved('reveal');
        };
        // A pan would stop the camera halfway to the whole picture.
        if (fitting.current) void fitting.current.then(pan);
        else pan();
      },
    }),
    [flow, box, onMoved, fitting],
  );
}

/**
 * Keeps the whole diagram in view while its panel changes size, until the visitor moves the camera;
 * `fit` restores that behaviour. The camera moves only on request.
 */
export function useCamera<Picture extends Room>(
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
  const { mover, isMoved, setMover, fitting, setFitting } = useMover();
  const apply = useCallback(
    (duration: number): void => {
      if (!ready || !box || box.clientWidth === 0) return;
      const viewport = fitted(l, box.clientWidth, box.clientHeight, leastZoom);
      const arrival = flow.current?.setViewport(viewport, { duration });
      setFitting(duration > 0 ? arrival : undefined);
    },
    [l, box, leastZoom, ready, setFitting],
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
    if (next) void f.setViewport(next);
  }, [apply, l, box, carryOver, mover]);
  const fit = useCallback((): void => {
    setMover(undefined);
    forget?.();
    apply(prefersLessMotion() ? 0 : 300);
  }, [apply, forget, setMover]);
  const onMoveEnd = useCallback(
    (_: unknown, v: Viewport): void => {
      // A click stops the camera without moving it.
      setFitting();
      if (!mover.current || !box) return;
      look?.(l, { ...v, width: box.clientWidth, height: box.clientHeight });
    },
    [l, look, box, mover, setFitting],
  );
  const onMove = useCallback((e: unknown): void => void (e && setMover('user')), [setMover]);
  const { zoomBy, reveal } = useMoves(flow, box, setMover, fitting);
  const setFlow = useCallback((f: ReactFlowInstance): void => {
    flow.current = f;
    setReady(true);
  }, []);
  return useMemo(
    () => ({ setBox, setFlow, start, moved: isMoved, fit, onMove, onMoveEnd, zoomBy, reveal }),
    [setBox, setFlow, start, isMoved, fit, onMove, onMoveEnd, zoomBy, reveal],
  );
}
