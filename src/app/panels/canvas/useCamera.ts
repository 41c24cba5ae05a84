import type { ReactFlowInstance, Viewport } from '@xyflow/react';
import { useCallback, useEffect, useMemo, useRef, useState } from 'react';
import { fitted } from '../../base/graph/focus.ts';
import type { Layout } from '../../base/graph/layout.ts';

/** Returns the viewport for another level that keeps the central machine's place and size. */
function anchored(was: Layout, l: Layout, v: Viewport, box: HTMLElement): Viewport {
  const { clientWidth: width, clientHeight: height } = box;
  const cx = (width / 2 - v.x) / v.zoom;
  const cy = (height / 2 - v.y) / v.zoom;
  let best: string | undefined;
  let distance = Infinity;
  for (const p of was.places.values()) {
    const d = Math.hypot(p.x + p.w / 2 - cx, p.y + p.h / 2 - cy);
    if (d < distance) [best, distance] = [p.name, d];
  }
  const from = was.places.get(best ?? '');
  const to = l.places.get(best ?? '');
  if (!from || !to) return fitted(l, width, height);
  const zoom = Math.min(Math.max((v.zoom * from.w) / to.w, 0.05), 3);
  const sx = v.x + (from.x + from.w / 2) * v.zoom;
  const sy = v.y + (from.y + from.h / 2) * v.zoom;
  return { x: sx - (to.x + to.w / 2) * zoom, y: sy - (to.y + to.h / 2) * zoom, zoom };
}

/** Is called with the visible area once the camera stops. */
type Look = (
  l: Layout,
  window: Viewport & { readonly width: number; readonly height: number },
) => void;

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
}

/**
 * Keeps the whole diagram in view while its panel changes size, until the visitor moves the camera;
 * `fit` restores that behaviour. The camera moves only on request.
 */
export function useCamera(l: Layout, look: Look, forget: () => void, leastZoom?: number): Camera {
  const [box, setElement] = useState<HTMLDivElement | null>(null);
  const [start, setStart] = useState<Viewport>();
  const setBox = useCallback(
    (el: HTMLDivElement | null): void => {
      setElement(el);
      if (el) setStart((old) => old ?? fitted(l, el.clientWidth, el.clientHeight));
    },
    [l],
  );
  const flow = useRef<ReactFlowInstance>(undefined);
  // The layout can change before React Flow has initialised; the camera is fitted again then.
  const [ready, setReady] = useState(false);
  const moved = useRef(false);
  const [isMoved, setMoved] = useState(false);
  const apply = useCallback(
    (duration: number): void => {
      if (!ready || !box || box.clientWidth === 0) return;
      const viewport = fitted(l, box.clientWidth, box.clientHeight, leastZoom);
      void flow.current?.setViewport(viewport, { duration });
    },
    [l, box, leastZoom, ready],
  );
  useEffect(() => {
    if (!box) return;
    const observer = new ResizeObserver(() => {
      if (!moved.current) apply(0);
    });
    observer.observe(box);
    return () => observer.disconnect();
  }, [box, apply]);
  const before = useRef(l);
  useEffect(() => {
    const was = before.current;
    before.current = l;
    const f = flow.current;
    if (!moved.current) return apply(0);
    if (f && box && was.level !== l.level)
      void f.setViewport(anchored(was, l, f.getViewport(), box));
  }, [apply, l, box]);
  const fit = useCallback((): void => {
    setMoved((moved.current = false));
    forget();
    const still = window.matchMedia('(prefers-reduced-motion: reduce)').matches;
    apply(still ? 0 : 300);
  }, [apply, forget]);
  const onMoveEnd = useCallback(
    (_: unknown, v: Viewport): void => {
      if (!moved.current || !box) return;
      look(l, { ...v, width: box.clientWidth, height: box.clientHeight });
    },
    [l, look, box],
  );
  const onMove = useCallback((e: unknown): void => {
    if (e) setMoved((moved.current = true));
  }, []);
  const zoomBy = useCallback((factor: number): void => {
    setMoved((moved.current = true));
    void flow.current?.zoomTo(flow.current.getZoom() * factor, { duration: 120 });
  }, []);
  const setFlow = useCallback((f: ReactFlowInstance): void => {
    flow.current = f;
    setReady(true);
  }, []);
  return useMemo(
    () => ({ setBox, setFlow, start, moved: isMoved, fit, onMove, onMoveEnd, zoomBy }),
    [setBox, setFlow, start, isMoved, fit, onMove, onMoveEnd, zoomBy],
  );
}
