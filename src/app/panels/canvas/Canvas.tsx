import { use, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { layoutBoxIn } from '../../base/graph/viewport.ts';
import { NARROW_BELOW } from '../../base/graph/grid.ts';
import type { Layout, Level } from '../../base/graph/layout.ts';
import { EXTRA_GAP, packingFor } from '../../base/graph/packing.ts';
import { late } from '../../base/kit/late.tsx';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { isSystem } from '../../base/stores/isSystem.ts';
import { can } from '../../base/stores/permissions.ts';
import { LeastType } from '../../base/draw/LeastType.ts';
import { PicturePlace } from '../../base/draw/Place.ts';
import { usePlain } from '../../base/stores/motion.ts';
import { useProblems } from '../../base/stores/problemStore.ts';
import { useScene } from '../../base/stores/sceneStore.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { ApplyLine } from './ApplyLine.tsx';
import { Explainer } from './explain/Explainer.tsx';
import { Stage } from './Stage.tsx';
import { useCamera } from './useCamera.ts';
import type { ExpectedMachines } from './machineInputs.ts';
import { useHeightRequest } from './useHeightRequest.ts';
import { useLayout } from './useLayout.ts';
import { anchored, useLevel } from './useLevel.ts';
import { useProbeTicks } from './useProbeTicks.ts';
import { useSize } from '../../base/kit/useSize.ts';
import { handedIn } from '../../base/session/handedIn.ts';
import { useSpatialKeys } from './useSpatialKeys.ts';
import { useThingMenu } from './useThingMenu.tsx';
import type { Size } from '../../base/kit/geometry.ts';

const CameraTools = late(async () => (await import('./CameraTools.tsx')).CameraTools);
const DotMap = late(async () => (await import('./DotMap.tsx')).DotMap);
const InFlight = late(async () => (await import('./InFlight.tsx')).InFlight);
const Legend = late(async () => (await import('./Legend.tsx')).Legend);
const LevelChoice = late(async () => (await import('./LevelChoice.tsx')).LevelChoice);
const UsageLines = late(async () => (await import('./UsageLines.tsx')).UsageLines);
const MapProblems = late(() => handedIn().loadMapProblems());

/** A smaller map has no legend. */
const LEGEND_FROM = { width: 620, height: 400 };
/** Height of the strip below the map, for the legend and the choice of level. */
const STRIP_PX = 32;
/** In a larger panel the whole picture grows. */
const PLENTY = { width: 1100, height: 720 };
/** The same where the text must be as large as the map allows. */
const FOR_LARGE_TEXT = { width: 634, height: 256 };

/** A map that is this little smaller needs no zoom tools, which would cover its foot. */
const SLIGHT_SHRINK = 1.12;

/** A phone's map with more rows is dragged, and does not shrink. */
const WHOLE_ROWS = 3;

/** Hundreds of tiles are laid out anew only in steps of this size while the panel is resized. */
const TILE_STEP = 32;

function boxFor(level: Level, { width, height }: Size, plenty: Size): Size {
  const step = level === 'card' ? 1 : TILE_STEP;
  return layoutBoxIn({ width: width - (width % step), height: height - (height % step) }, plenty);
}

/** Returns the zoom below which the map is not fitted; the rest is then reached by dragging. */
function leastZoom(layout: Layout, width: number): number | undefined {
  return layout.narrow && layout.rows.length > WHOLE_ROWS ? width / layout.width : undefined;
}

/** The zoom buttons fit in a column of this width beside the map, px. */
const TOOLS_WIDTH = 24;

/** Renders the live cluster: a map of machines, components, Pods and their messages. */
export function Canvas({ machines }: { machines: ExpectedMachines }) {
  const { t } = useTranslation('canvas');
  const { level, chosen, choose, look, forget, large } = useLevel();
  const [section, setSection] = useState<HTMLElement | null>(null);
  const { width, height } = useSize(section);
  const details = useView((s) => s.details);
  const legend =
    details && can('seeInside') && width >= LEGEND_FROM.width && height >= LEGEND_FROM.height;
  const fullTanks = large || chosen !== undefined;
  // Bars have no room for the names of Pods, so the user may ask for cards.
  const hasBars = useCluster(
    (s) => packingFor(s.machines.filter((m) => !s.nodes[m]?.controlPlane).length, false) === 'bars',
  );
  const levels = fullTanks || hasBars;
  const strip = legend || levels;
  const { scrolls, leastText, hasLargeText, hasControls } = use(PicturePlace);
  const plenty = hasLargeText && scrolls ? FOR_LARGE_TEXT : PLENTY;
  const hasColumn = details && !strip && width - TOOLS_WIDTH >= NARROW_BELOW;
  const mapWidth = width - (hasColumn ? TOOLS_WIDTH : 0);
  const box = boxFor(level, { width: mapWidth, height: height - (strip ? STRIP_PX : 0) }, plenty);
  const layout = useLayout(machines, level, { ...box, fullTanks });
  useHeightRequest(
    section,
    layout.narrow ? layout.leastHeight + layout.rows.length * EXTRA_GAP : 0,
  );
  const camera = useCamera(layout, {
    leastZoom: scrolls ? leastZoom(layout, mapWidth) : undefined,
    look,
    forget,
    carryOver: anchored,
  });
  const { setBox } = camera;
  const keys = useSpatialKeys();
  const menu = useThingMenu(section);
  const plain = usePlain();
  const showsUsage = useCluster(
    (s) =>
      details &&
      can('seeInside') &&
      level === 'card' &&
      [...s.pods.values()].some((p) => !isSystem(p.namespace)),
  );
  const isFailing = useProblems((all) => all.some((p) => p.component));
  const inScene = useScene((s) => s.scene !== undefined);
  useProbeTicks(section);
  const diagram = level !== 'dot' && width > 0;
  const shrink = Math.max(layout.width / width, layout.height / height);
  const isShrunk = shrink > SLIGHT_SHRINK;
  // The names of a map that is only slightly smaller keep their size on the screen.
  const leastType = isShrunk ? 0 : leastText * shrink;
  const tools = camera.moved || isShrunk || (details && !layout.narrow);
  const margin = (width - (layout.width * height) / layout.height) / 2;
  return (
    <section
      className={strip ? 'canvas with-strip' : 'canvas'}
      aria-label={t('cluster')}
      data-id="region/cluster"
      data-level={level}
      data-narrow={layout.narrow}
      data-tools-beside={hasColumn || (!details && !strip && margin >= TOOLS_WIDTH) || undefined}
      data-motion={plain ? 'plain' : 'full'}
      ref={setSection}
      {...keys}
    >
      {level === 'dot' && width > 0 && <DotMap width={width} height={height} />}
      {diagram && (
        <div
          className="stage"
          style={{ right: width - mapWidth, '--least-name': `${leastType}px` }}
          ref={setBox}
        >
          <LeastType value={leastType}>
            <Stage layout={layout} camera={camera} />
          </LeastType>
        </div>
      )}
      {diagram && legend && <Legend usage={showsUsage} />}
      {diagram && tools && (
        <CameraTools camera={camera}>
          <InFlight />
        </CameraTools>
      )}
      {levels && hasControls && <LevelChoice chosen={chosen} choose={choose} />}
      {diagram && section && scrolls && hasControls && !camera.moved && !layout.narrow && (
        <ApplyLine map={section} layout={layout} />
      )}
      {section && <Explainer map={section} layout={layout} />}
      {showsUsage && section && <UsageLines map={section} />}
      {diagram && section && isFailing && !inScene && <MapProblems map={section} l={layout} />}
      {menu}
    </section>
  );
}
