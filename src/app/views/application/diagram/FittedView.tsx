import { ViewportPortal } from '@xyflow/react';
import { type FocusEvent, type ReactNode, useEffect, useEffectEvent, useMemo } from 'react';
import type { Size } from '../../../base/kit/geometry.ts';
import { CameraTools } from '../../../panels/canvas/CameraTools.tsx';
import { CameraView } from '../../../panels/canvas/CameraView.tsx';
import { useCamera } from '../../../panels/canvas/useCamera.ts';
import { Reveal } from '../Reveal.ts';
import { LEGIBLE } from './layout/scales.ts';
import type { Panel } from './useFrames.ts';

interface Props extends Size {
  readonly panel: Panel;
  /** The inspector has taken a part of the panel. */
  readonly isNarrowed: boolean;
  readonly children: ReactNode;
}

/** Shows a drawing of a size through the camera of the map. */
export function FittedView({ width, height, panel, isNarrowed, children }: Props) {
  const picture = useMemo(() => ({ width, height }), [width, height]);
  const zoom = Math.min(panel.width / width, panel.height / height);
  // A drawing that is too high to stay legible is dragged, except on a slide or in a wide block.
  const isDragged = !panel.alone || panel.stacked;
  const leastZoom = isDragged ? Math.min(LEGIBLE, panel.width / width) : undefined;
  const camera = useCamera(picture, { leastZoom });
  const { setBox, reveal } = camera;
  const fit = useEffectEvent(() => camera.moved && camera.fit());
  useEffect(() => {
    if (!isNarrowed) fit();
  }, [isNarrowed]);
  const revealFocus = ({ target, currentTarget }: FocusEvent): void => {
    // React also reports the focus of a menu, which is in a portal and does not move with the camera.
    if (!currentTarget.contains(target)) return;
    // What the pointer presses is in view. A jump by a link is not, although it has no focus ring.
    if (target.matches(':hover') && !target.matches(':focus-visible')) return;
    // The browser has scrolled to it, which React Flow undoes.
    target.closest('.react-flow')?.scrollTo(0, 0);
    reveal(target);
  };
  return (
    <>
      <div className="stage" ref={setBox} onFocus={revealFocus}>
        <CameraView camera={camera}>
          <ViewportPortal>
            <Reveal value={reveal}>{children}</Reveal>
          </ViewportPortal>
        </CameraView>
      </div>
      {(camera.moved || zoom < LEGIBLE) && <CameraTools camera={camera} />}
    </>
  );
}
