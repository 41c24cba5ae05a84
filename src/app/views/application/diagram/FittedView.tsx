import { ViewportPortal } from '@xyflow/react';
import {
  type FocusEvent,
  type ReactNode,
  use,
  useEffect,
  useEffectEvent,
  useMemo,
  useRef,
} from 'react';
import { PicturePlace } from '../../../base/draw/useFit.ts';
import { rectStyle, type Size } from '../../../base/kit/geometry.ts';
import { CameraTools } from '../../../panels/canvas/CameraTools.tsx';
import { CameraView } from '../../../panels/canvas/CameraView.tsx';
import { type Camera, useCamera } from '../../../panels/canvas/useCamera.ts';
import { Reveal } from '../Reveal.ts';
import { LEGIBLE } from './layout/scales.ts';
import { type Subject, withParents, withRule } from './subjectIn.ts';
import type { Panel } from './useFrames.ts';

interface Props extends Size {
  readonly panel: Panel;
  /** The inspector has taken a part of the panel. */
  readonly isNarrowed: boolean;
  readonly subject: Subject | undefined;
  /** The open rule, which is always in view. */
  readonly rule: Subject | undefined;
  readonly canGrow: boolean;
  readonly refit: () => void;
  readonly children: ReactNode;
}

/** A subject that takes more than this share of the panel's height only has to begin in view. */
const SUBJECT_SHARE_MAX = 0.7;
const SUBJECT_START = 120;
/** Where pictures are shown whole, the drawing shrinks to this scale. */
const WHOLE_LEAST = 0.6;

/** Returns what must be in view of a subject. A drawing that does not fit has the scale `LEGIBLE`. */
function startOf(subject: Subject, { height }: Size): Subject {
  const { id, box } = subject;
  if (box.h > SUBJECT_SHARE_MAX * height) return { id, box: { ...box, h: SUBJECT_START } };
  return withParents(subject, height / LEGIBLE);
}

/** Pans to a new subject, and back to it whenever the camera has fitted the drawing by itself. */
function SubjectInView({ subject: { id, box }, camera }: { subject: Subject; camera: Camera }) {
  const anchor = useRef<HTMLSpanElement>(null);
  const revealed = useRef('');
  const show = useEffectEvent(() => {
    if (revealed.current !== id || !camera.moved) camera.reveal(anchor.current!);
    revealed.current = id;
  });
  useEffect(() => {
    // The camera fits the new drawing first.
    const frame = requestAnimationFrame(show);
    return () => cancelAnimationFrame(frame);
    // oxlint-disable-next-line react/exhaustive-effect-dependencies -- `fit` changes with the drawing's size
  }, [id, camera.fit]);
  return <span ref={anchor} className="dg-subject" style={rectStyle(box)} />;
}

/** Shows a drawing of a size through the camera of the map. */
export function FittedView({ width, height, panel, isNarrowed, children, ...layout }: Props) {
  const { rule, canGrow, refit } = layout;
  const subject = withRule(layout.subject && startOf(layout.subject, panel), rule, panel.height);
  const picture = useMemo(() => ({ width, height }), [width, height]);
  const zoom = Math.min(panel.width / width, panel.height / height);
  // A drawing that is too high to stay legible is dragged, except in a presentation or a wide block.
  const isDragged = !panel.alone || panel.stacked;
  const least = use(PicturePlace).scrolls ? LEGIBLE : WHOLE_LEAST;
  const leastZoom = isDragged ? Math.min(least, panel.width / width) : undefined;
  const camera = useCamera(picture, { leastZoom, forget: refit });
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
            {subject && <SubjectInView subject={subject} camera={camera} />}
          </ViewportPortal>
        </CameraView>
      </div>
      {(camera.moved || zoom < least || canGrow) && <CameraTools camera={camera} />}
    </>
  );
}
