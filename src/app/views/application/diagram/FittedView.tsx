import { ViewportPortal } from '@xyflow/react';
import { type FocusEvent, type ReactNode, useEffect, useEffectEvent, useMemo, useRef } from 'react';
import { clamp, type Point, rectStyle, type Size } from '../../../base/kit/geometry.ts';
import { CameraTools } from '../../../panels/canvas/CameraTools.tsx';
import { CameraView } from '../../../panels/canvas/CameraView.tsx';
import { type Camera, useCamera } from '../../../panels/canvas/useCamera.ts';
import { Reveal } from '../Reveal.ts';
import { refit } from './diagramStore.ts';
import { type Subject, withParents, withRule } from './subjectIn.ts';

interface Props extends Size {
  /** The point of the drawing at which its visible part begins. */
  readonly origin?: Point;
  readonly panel: Size;
  /** The limits of the zoom. What does not fit at the least is reached by dragging. */
  readonly least: number;
  readonly most: number;
  readonly subject: Subject | undefined;
  /** The open rule, which is always in view. */
  readonly rule?: Subject | undefined;
  /** A new layout would be larger. */
  readonly canGrow?: boolean;
  readonly children: ReactNode;
}

/** A subject that is higher than the panel only has to begin in view. */
const SUBJECT_START = 120;

/** Returns what must be in view of a subject, in a panel of a height. */
function startOf(subject: Subject, height: number): Subject {
  const { id, box } = subject;
  return box.h > height ? { id, box: { ...box, h: SUBJECT_START } } : withParents(subject, height);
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
  }, [id, camera.fit, camera.moved]);
  return <span ref={anchor} className="dg-subject" style={rectStyle(box)} />;
}

/** Shows a drawing of a size through the camera of the map. */
export function FittedView({ width, height, panel, least, most, children, ...layout }: Props) {
  const { rule, canGrow, origin: [left, top] = [0, 0] } = layout;
  const whole = Math.min(panel.width / width, panel.height / height);
  const zoom = clamp(whole, least, most);
  const room = panel.height / zoom;
  const subject = withRule(layout.subject && startOf(layout.subject, room), rule, room);
  // The margins of a small drawing keep the camera from enlarging it further.
  const [outerWidth, outerHeight] = [Math.max(width, panel.width / zoom), Math.max(height, room)];
  const picture = useMemo(
    () => ({ width: outerWidth, height: outerHeight }),
    [outerWidth, outerHeight],
  );
  const camera = useCamera(picture, { leastZoom: least });
  const { setBox, reveal } = camera;
  const widthBefore = useRef(panel.width);
  const fitIfWider = useEffectEvent(() => {
    if (camera.moved && panel.width > widthBefore.current) camera.fit();
    widthBefore.current = panel.width;
  });
  useEffect(() => {
    fitIfWider();
    // oxlint-disable-next-line react/exhaustive-effect-dependencies -- a panel beside the drawing has opened or closed
  }, [panel.width]);
  const revealFocus = ({ target, currentTarget }: FocusEvent): void => {
    // React also reports the focus of a menu, which is in a portal and does not move with the camera.
    if (!currentTarget.contains(target)) return;
    // What the pointer presses is in view. A jump by a link is not, although it has no focus ring.
    if (target.matches(':hover') && !target.matches(':focus-visible')) return;
    // The browser has scrolled to it, which React Flow undoes.
    target.closest('.react-flow')?.scrollTo(0, 0);
    reveal(target);
  };
  const fitAfresh = (): void => {
    refit();
    camera.fit();
  };
  const margins = {
    left: Math.round((outerWidth - width) / 2),
    top: Math.round((outerHeight - height) / 2),
  };
  return (
    <>
      <div className="stage" ref={setBox} onFocus={revealFocus}>
        <CameraView camera={camera}>
          <ViewportPortal>
            <div className="dg-placed" style={margins}>
              <Reveal value={reveal}>{children}</Reveal>
              {subject && (
                <SubjectInView
                  subject={{
                    id: `${subject.id} ${panel.width} ${panel.height}`,
                    box: { ...subject.box, x: subject.box.x - left, y: subject.box.y - top },
                  }}
                  camera={camera}
                />
              )}
            </div>
          </ViewportPortal>
        </CameraView>
      </div>
      {(camera.moved || whole < least - 0.005 || canGrow) && (
        <CameraTools camera={{ ...camera, fit: fitAfresh }} />
      )}
    </>
  );
}
