// @vitest-environment happy-dom
import type { ReactFlowInstance, Viewport } from '@xyflow/react';
import { createElement } from 'react';
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { expect, it, onTestFinished } from 'vitest';
import { type Camera, useCamera } from './useCamera.ts';

/** At the least zoom, the panel shows the upper half of this picture. */
const PICTURE = { width: 800, height: 1200 };
const FITTED = { x: 0, y: 0, zoom: 0.5 };

/** Returns a camera that is halfway to the whole picture, and the viewport that it is moving to. */
function startFit() {
  const halfway = { x: -100, y: -100, zoom: 1 };
  let goal: Viewport | undefined;
  let camera!: Camera;
  const options = { leastZoom: FITTED.zoom };
  const root = createRoot(document.createElement('div'));
  onTestFinished(() => root.unmount());
  const Picture = () => void (camera = useCamera(PICTURE, options));
  flushSync(() => root.render(createElement(Picture)));
  const drawnAt = (x: number, y: number, width: number, height: number) => {
    const element = document.body.appendChild(document.createElement('div'));
    element.getBoundingClientRect = () => new DOMRect(x, y, width, height);
    return Object.defineProperties(element, {
      clientWidth: { value: width },
      clientHeight: { value: height },
    });
  };
  const flow = { getViewport: () => halfway, setViewport: (to: Viewport) => void (goal = to) };
  flushSync(() => {
    camera.setBox(drawnAt(0, 0, 400, 300));
    camera.setFlow(flow as unknown as ReactFlowInstance);
  });
  flushSync(() => camera.fit());
  /** Reveals a square of the picture, and returns where that sends the camera. */
  const reveal = (top: number): Viewport | undefined => {
    goal = undefined;
    flushSync(() => camera.reveal(drawnAt(200 + halfway.x, top + halfway.y, 100, 100)));
    return goal;
  };
  return { reveal, current: () => camera };
}

it('pans from the end of a fit that is under way, however often it is asked', () => {
  const { reveal, current } = startFit();
  expect(reveal(1000)).toEqual({ ...FITTED, y: -321 });
  current().onMoveEnd(null, FITTED);
  expect(reveal(0)).toEqual({ ...FITTED, y: 71 });
});

it('completes a fit that shows the element', () => {
  const { reveal, current } = startFit();
  expect(reveal(200)).toBeUndefined();
  expect(reveal(450)).toEqual(FITTED);
  expect(current().moved).toBe(false);
});

it("keeps the user's zoom", () => {
  const { reveal, current } = startFit();
  flushSync(() => current().onMove(new Event('wheel')));
  expect(reveal(1000)).toEqual({ x: -100, y: -871, zoom: 1 });
});
