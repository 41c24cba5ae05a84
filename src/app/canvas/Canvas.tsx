import { Maximize, Minus, Plus } from 'lucide-react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useLessonOpen } from '../stores/lessonStore.ts';
import { isPlain, useMotion } from '../stores/motion.ts';
import './canvas.css';
import './brief.css';
import { DotMap } from './DotMap.tsx';
import { InFlight } from './InFlight.tsx';
import { Legend } from './Legend.tsx';
import { LevelChoice } from './LevelChoice.tsx';
import { Stage } from './Stage.tsx';
import type { Camera } from './useCamera.ts';
import { useCamera } from './useCamera.ts';
import type { ExpectedMachines } from './useLayout.ts';
import { useLayout } from './useLayout.ts';
import { useLevel } from './useLevel.ts';
import { useProbeTicks } from './useProbeTicks.ts';
import { useSize } from './useSize.ts';
import { useThingMenu } from './useThingMenu.tsx';
import { useSpatialKeys } from './useSpatialKeys.ts';
import { late } from '../kit/late.tsx';
import { useCluster } from '../stores/clusterStore.ts';
import { isSystem } from '../stores/isSystem.ts';

const UsageLines = late(async () => (await import('./UsageLines.tsx')).UsageLines);

/** A map lower than this has no legend. */
const LOW_PX = 400;
const LEGEND_PX = 32;
/** Width of three cards with the clients. A narrower panel scales the map down. */
const WIDTH_PX = 730;

/** Returns a panel's height in the diagram's pixels; Infinity before it is measured. */
function roomIn(width: number, height: number): number {
  return width === 0 ? Infinity : Math.floor(height * Math.max(1, WIDTH_PX / width));
}

function Tools({ camera }: { camera: Camera }) {
  const { t } = useTranslation('canvas');
  const icon = { size: 16, strokeWidth: 1.75, 'aria-hidden': true } as const;
  return (
    <fieldset className="tools" aria-label={t('view')}>
      <button
        type="button"
        className="btn bare"
        aria-label={t('zoomIn')}
        onClick={() => camera.zoomBy(1.25)}
      >
        <Plus {...icon} />
      </button>
      <button
        type="button"
        className="btn bare"
        aria-label={t('zoomOut')}
        onClick={() => camera.zoomBy(0.8)}
      >
        <Minus {...icon} />
      </button>
      <button type="button" className="btn bare" aria-label={t('fit')} onClick={camera.fit}>
        <Maximize {...icon} />
      </button>
    </fieldset>
  );
}

/** Renders the live cluster: a map of machines, components, Pods and their messages. */
export function Canvas({ machines }: { machines: ExpectedMachines }) {
  const { t } = useTranslation('canvas');
  const { level, chosen, choose, look, forget, large } = useLevel();

  const [section, setSection] = useState<HTMLElement | null>(null);
  const { width, height } = useSize(section);
  const low = height > 0 && height < LOW_PX;
  const l = useLayout(machines, level, roomIn(width, height - (low ? 0 : LEGEND_PX)));
  // In a lesson the print keeps its size; what does not fit is reached by dragging.
  const lesson = useLessonOpen() && width >= WIDTH_PX && level === 'card';
  const camera = useCamera(l, look, forget, lesson ? 1 : undefined);
  const { setBox } = camera;
  const keys = useSpatialKeys();
  const menu = useThingMenu(section);
  const plain = useMotion(isPlain);
  const showsUsage = useCluster(
    (s) => level === 'card' && [...s.pods.values()].some((pod) => !isSystem(pod.namespace)),
  );
  useProbeTicks(section);
  return (
    <section
      className={low ? 'canvas low' : 'canvas'}
      aria-label={t('cluster')}
      data-id="region/cluster"
      data-level={level}
      data-brief={[...l.places.values()][0]?.brief}
      data-motion={plain ? 'plain' : 'full'}
      ref={setSection}
      {...keys}
    >
      {level === 'dot' ? (
        width > 0 && <DotMap width={width} height={height} />
      ) : (
        <>
          <div className="stage above-legend" ref={setBox}>
            <Stage l={l} camera={camera} />
          </div>
          <Legend />
        </>
      )}
      {level !== 'dot' && <Tools camera={camera} />}
      {(large || chosen !== undefined) && <LevelChoice chosen={chosen} choose={choose} />}
      {level !== 'dot' && <InFlight />}
      {showsUsage && section && <UsageLines map={section} />}
      {menu}
    </section>
  );
}
