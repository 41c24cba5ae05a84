import type { ReactFlowInstance } from '@xyflow/react';
import { useCallback, useEffect, useMemo, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useShallow } from 'zustand/react/shallow';
import { fitted, layoutBoxIn } from '../../base/graph/viewport.ts';
import { viewportOn } from '../../base/graph/viewportOn.ts';
import { litHop, usePlayback } from '../../base/stores/playback.ts';
import type { Hop } from '../../base/story/Hop.ts';
import { faultOf, isFaultOn } from './faultSubject.ts';
import { Stage } from './Stage.tsx';
import type { ExpectedMachines } from './machineInputs.ts';
import { useLayout } from './useLayout.ts';
import { useSize } from '../../base/kit/useSize.ts';

const NONE: readonly never[] = [];
const FLIGHT_MS = 450;
/** The map is laid out this small and then enlarged, so that its print is large on a projector. */
const PLENTY = { width: 840, height: 370 };
/** Only a map that is shrunk below this zooms in on a hop, because that cuts off the rest. */
const LEGIBLE_ZOOM = 0.6;

/** Outlines the process or the Pod of a fault. React would overwrite a class when its state changes. */
function useSubjectOutline(box: HTMLElement | null, hop: Hop | undefined): void {
  const object = usePlayback((p) => faultOf(p)?.object);
  useEffect(() => {
    if (object === undefined || !hop) return;
    const id = CSS.escape(object);
    const subject = box?.querySelector(`[data-actor="${id}"], [data-id="Pod/${id}"]`);
    subject?.toggleAttribute('data-subject', true);
    return () => subject?.removeAttribute('data-subject');
  }, [box, object, hop]);
}

/** Renders the presentation map. All but the highlighted hop and a fault is dimmed. */
export function PresentMap({ machines, spot }: { machines: ExpectedMachines; spot: boolean }) {
  const { t } = useTranslation('canvas');

  const [box, setBox] = useState<HTMLElement | null>(null);
  const { width, height } = useSize(box);
  const hop = usePlayback(litHop);
  const layout = useLayout(machines, 'card', layoutBoxIn({ width, height }, PLENTY));
  const flow = useRef<ReactFlowInstance>(undefined);
  const setFlow = useCallback((f: ReactFlowInstance): void => {
    flow.current = f;
  }, []);
  const whole = usePlayback(
    useShallow((p) => [...layout.places.keys()].filter((m) => isFaultOn(faultOf(p), m))),
  );
  useSubjectOutline(box, hop);
  const zooms = spot && fitted(layout, width, height).zoom < LEGIBLE_ZOOM;
  const viewport = useMemo(
    () => viewportOn(layout, (zooms && hop?.pairs) || NONE, { width, height }, whole),
    [layout, hop, zooms, width, height, whole],
  );
  useEffect(() => {
    if (width === 0) return;
    const still = window.matchMedia('(prefers-reduced-motion: reduce)').matches;
    void flow.current?.setViewport(viewport, { duration: still ? 0 : FLIGHT_MS });
  }, [viewport, width]);
  const start = width > 0 ? viewport : undefined;
  const camera = useMemo(() => ({ setFlow, start }), [setFlow, start]);
  return (
    <section
      className={`canvas ${spot && hop ? 'spot' : ''}`}
      aria-label={t('cluster')}
      data-id="region/cluster"
      ref={setBox}
    >
      <div className="stage" data-swipes>
        <Stage layout={layout} camera={camera} bare />
      </div>
    </section>
  );
}
