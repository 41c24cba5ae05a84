import type { Node } from '@xyflow/react';
import { ViewportPortal } from '@xyflow/react';
import type { MouseEvent } from 'react';
import { memo, useMemo } from 'react';
import type { Rect } from '../../base/kit/geometry.ts';
import { isUnfinished, newestOfMixed } from '../../base/graph/joining.ts';
import type { Layout } from '../../base/graph/layout.ts';
import { isShelved } from '../../base/graph/shelf.ts';
import { late } from '../../base/kit/late.tsx';
import type { ClusterView } from '../../base/stores/ClusterView.ts';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { isSystem } from '../../base/stores/isSystem.ts';
import { useLogin } from '../../base/stores/login.ts';
import { can } from '../../base/stores/permissions.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { useWhy } from '../../base/stores/whyStore.ts';
import { AddNode } from './AddNode.tsx';
import { Bands, CellLegend } from './Bands.tsx';
import { CameraView, type ViewCamera } from './CameraView.tsx';
import { ClientNode } from './ClientNode.tsx';
import { DnsPlate } from './DnsPlate.tsx';
import { MachineNode } from './MachineNode.tsx';
import { Plates } from './Plates.tsx';
import { SceneOnMap } from './SceneOnMap.tsx';
import { WaitingPods } from './WaitingPods.tsx';
import { WireLayer } from './WireLayer.tsx';

const FateLayer = late(async () => (await import('./FateLayer.tsx')).FateLayer);
const Fittings = late(async () => (await import('./NodeFittings.tsx')).NodeFittings);
const Countdown = late(async () => (await import('./NodeCountdown.tsx')).NodeCountdown);
const KinLines = late(async () => (await import('./KinLines.tsx')).KinLines);
const LiveMarks = late(async () => (await import('./rules/LiveMarks.tsx')).LiveMarks);
const Messages = late(async () => (await import('./Messages.tsx')).Messages);
const Shelf = late(async () => (await import('./Shelf.tsx')).Shelf);
const TileMarks = late(async () => (await import('./tiles/TileMarks.tsx')).TileMarks);
const Tags = late(async () => (await import('./tags/Tags.tsx')).Tags);

const NODE_TYPES = { machine: MachineNode, client: ClientNode };
/** In the narrow form, lit routes pass under kubectl. */
const ABOVE_LIT = 5;
const FIXED = {
  draggable: false,
  selectable: false,
  focusable: false,
  style: { pointerEvents: 'all' as const },
  domAttributes: { 'aria-roledescription': undefined, 'aria-describedby': undefined } as object,
};

function placed(id: string, type: string, b: Rect, data: Record<string, unknown>): Node {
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
function useNodes(layout: Layout, isEditable: boolean): Node[] {
  return useMemo(
    () => [
      ...[...layout.places.values()].map((place, index) =>
        placed(place.name, 'machine', place, {
          place,
          layout,
          index,
          isEditable,
          Fittings,
          Countdown,
        }),
      ),
      {
        ...placed('client/kubectl', 'client', layout.kubectl, { which: 'kubectl' }),
        zIndex: ABOVE_LIT,
      },
      ...(layout.details && !layout.apiOnly
        ? [placed('client/browser', 'client', layout.browser, { which: 'browser' })]
        : []),
    ],
    [layout, isEditable],
  );
}

/** A click on a card's ground counts as one on its name. */
function chooseMachine({ target, currentTarget }: MouseEvent): void {
  if ((target as Element).closest('button')) return;
  currentTarget.querySelector<HTMLElement>('.hh')?.click();
}

function hasTags(s: ClusterView): boolean {
  return (
    Object.values(s.nodes).some((n) => isUnfinished(n) || n.kubeadm?.state === 'running') ||
    s.componentIds.some((id) => s.components[id]!.symptom) ||
    newestOfMixed(s) !== ''
  );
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

interface Props {
  readonly layout: Layout;
  readonly camera: ViewCamera;
  /** Omits the shelf and the controls that edit nodes, for presentations. */
  readonly bare?: boolean;
}

/** Renders the diagram: cards, lines, highlights and moving messages. */
export const Stage = memo(function Stage({ layout, camera, bare = false }: Props) {
  const nodes = useNodes(layout, !bare && can('change'));
  const isRunning = useCluster((s) => s.machines.length > 0);
  const hasLogin = useLogin((machine) => machine !== '');
  const isTagged = useCluster(hasTags) || hasLogin;
  const hasOwnPods = useCluster(
    (s) => layout.level === 'card' && [...s.pods.values()].some((p) => !isSystem(p.namespace)),
  );
  const explainsPod = useWhy((s) => s.answer !== undefined);
  return (
    <CameraView
      camera={camera}
      nodes={nodes}
      nodeTypes={NODE_TYPES}
      onlyRenderVisibleElements={nodes.length > 40}
      onNodeClick={chooseMachine}
    >
      <ViewportPortal>
        <Bands layout={layout} />
        <WireLayer layout={layout} />
        <Plates layout={layout} />
        {!bare && <DnsPlate layout={layout} />}
        {bare ? <CellLegend layout={layout} /> : <ShelfInUse layout={layout} />}
        {!bare && <AddNode layout={layout} />}
        <KinOfChosen layout={layout} />
        <WaitingPods layout={layout} />
        {isTagged && <Tags layout={layout} />}
        {explainsPod && <FateLayer layout={layout} />}
        {hasOwnPods && can('seeInside') && <LiveMarks layout={layout} />}
        <SceneOnMap layout={layout} />
      </ViewportPortal>
      {layout.level === 'tile' && <TileMarks layout={layout} />}
      {isRunning && <Messages layout={layout} />}
    </CameraView>
  );
});
