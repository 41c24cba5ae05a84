import type { Node } from '@xyflow/react';
import { ViewportPortal } from '@xyflow/react';
import type { MouseEvent, PropsWithChildren } from 'react';
import { memo, use, useLayoutEffect, useMemo } from 'react';
import type { Rect } from '../../base/kit/geometry.ts';
import type { Layout } from '../../base/graph/layout.ts';
import { isShelved } from '../../base/graph/shelf.ts';
import { late } from '../../base/kit/late.tsx';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { isSystem } from '../../base/stores/isSystem.ts';
import { can } from '../../base/stores/permissions.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { useWhy } from '../../base/stores/whyStore.ts';
import { AddNode } from './AddNode.tsx';
import { CellLegend } from './drawing/Bands.tsx';
import { CameraView, type ViewCamera } from './CameraView.tsx';
import { DnsPlate } from './DnsPlate.tsx';
import { SceneOnMap } from './SceneOnMap.tsx';
import { SendOnLine } from './SendOnLine.tsx';
import { MapDrawing } from './drawing/MapDrawing.tsx';
import { MapClock } from './drawing/MapClock.ts';
import { MapControls } from './drawing/MapControls.ts';
import { followMap, type LiveFacts } from './followMap.ts';
import { LIVE_ACTIONS, LIVE_CLOCK } from './liveActions.ts';
import { NODE_TYPES } from './liveNodes.tsx';
import { useLiveMarks } from './rules/liveMarkStore.ts';
import { PicturePlace } from '../../base/draw/Place.ts';
import { useStore } from 'zustand';

const FateLayer = late(async () => (await import('./FateLayer.tsx')).FateLayer);
const KinLines = late(async () => (await import('./LiveKinLines.tsx')).LiveKinLines);
const LiveMarks = late(async () => (await import('./rules/LiveMarks.tsx')).LiveMarks);
const Messages = late(async () => (await import('./Messages.tsx')).Messages);
const Shelf = late(async () => (await import('./LiveShelf.tsx')).LiveShelf);
const TileMarks = late(async () => (await import('./tiles/TileMarks.tsx')).TileMarks);

/** In the narrow form, lit routes pass under kubectl. */
const ABOVE_LIT = 5;
const FIXED = {
  draggable: false,
  selectable: false,
  focusable: false,
  style: { pointerEvents: 'all' as const },
  domAttributes: { 'aria-roledescription': undefined, 'aria-describedby': undefined } as object,
};

function placed(id: string, type: string, b: Rect, data = {}): Node {
  const { x, y, w, h } = b;
  return {
    id,
    type,
    position: { x, y },
    width: w,
    height: h,
    measured: { width: w, height: h },
    data,
    ...FIXED,
    ariaRole: 'list',
  };
}

/** One node of the diagram for each machine and client; positions change only with the layout. */
function useNodes({ store }: LiveFacts, layout: Layout, isEditable: boolean): Node[] {
  return useMemo(
    () => [
      ...[...layout.places.values()].map((card, index) =>
        placed(card.name, 'machine', card, { store, card, layout, index, isEditable }),
      ),
      {
        ...placed('client/kubectl', 'kubectl', layout.kubectl),
        zIndex: ABOVE_LIT,
      },
      ...(layout.details && !layout.apiOnly
        ? [placed('client/browser', 'browser', layout.browser)]
        : []),
    ],
    [store, layout, isEditable],
  );
}

/** A click on a card's ground counts as one on its name. */
function chooseMachine({ target, currentTarget }: MouseEvent): void {
  if ((target as Element).closest('button')) return;
  currentTarget.querySelector<HTMLElement>('.hh')?.click();
}

/** A component of its own, so that the pointer does not render the whole stage. */
function KinOfChosen({ layout }: { layout: Layout }) {
  return useView((s) => s.hovered !== '' || s.selected !== '') && <KinLines layout={layout} />;
}

/** The first screen has no shelf: it comes with Details, a filter or the user's first object. */
function ShelfInUse({ layout }: { layout: Layout }) {
  const namespace = useView((s) => s.namespace);
  const objects = useCluster((s) => s.objects);
  const filter = { namespace, system: false, isSystem };
  const hasRows = Object.values(objects).some((o) => isShelved(o, filter));
  return layout.details || namespace !== '' || hasRows ? (
    <Shelf layout={layout} />
  ) : (
    <CellLegend layout={layout} />
  );
}

/** A component of its own, so that new facts do not render the camera. */
function LiveDrawing({
  store,
  layout,
  children,
}: PropsWithChildren<Pick<LiveFacts, 'store'> & { layout: Layout }>) {
  return (
    <MapDrawing facts={useStore(store)} marks={useLiveMarks()} layout={layout}>
      {children}
    </MapDrawing>
  );
}

interface Props {
  readonly layout: Layout;
  readonly camera: ViewCamera;
  /** Omits the shelf and the controls that edit nodes, for presentations. */
  readonly bare?: boolean;
}

/** The live map: the drawing of the page's cluster under a camera, with controls, the story and moving messages. */
export const Stage = memo(function Stage({ layout, camera, bare = false }: Props) {
  const { hasControls } = use(PicturePlace);
  const live = useMemo(() => followMap(layout.level !== 'card'), [layout.level]);
  useLayoutEffect(() => {
    return live.follow();
  }, [live]);
  const nodes = useNodes(live, layout, !bare && can('change'));
  const isRunning = useCluster((s) => s.machines.length > 0);
  const hasOwnPods = useCluster(
    (s) => layout.level === 'card' && [...s.pods.values()].some((p) => !isSystem(p.namespace)),
  );
  const explainsPod = useWhy((s) => s.answer !== undefined);
  return (
    <MapClock value={LIVE_CLOCK}>
      <MapControls value={hasControls ? LIVE_ACTIONS : undefined}>
        <CameraView
          camera={camera}
          nodes={nodes}
          nodeTypes={NODE_TYPES}
          onlyRenderVisibleElements={nodes.length > 40}
          onNodeClick={chooseMachine}
        >
          <ViewportPortal>
            <LiveDrawing store={live.store} layout={layout}>
              {!bare && <DnsPlate layout={layout} />}
              {bare ? <CellLegend layout={layout} /> : <ShelfInUse layout={layout} />}
              {!bare && hasControls && <AddNode layout={layout} />}
              {!bare && hasControls && <SendOnLine layout={layout} />}
              <KinOfChosen layout={layout} />
            </LiveDrawing>
            {explainsPod && <FateLayer layout={layout} />}
            {hasOwnPods && can('seeInside') && <LiveMarks layout={layout} />}
            <SceneOnMap layout={layout} />
          </ViewportPortal>
          {layout.level === 'tile' && <TileMarks layout={layout} />}
          {isRunning && <Messages layout={layout} />}
        </CameraView>
      </MapControls>
    </MapClock>
  );
});
