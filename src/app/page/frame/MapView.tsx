import { type ComponentType, use, useMemo } from 'react';
import { SceneCover } from '../../panels/canvas/SceneCover.tsx';
import { LateApplicationView } from '../../views/application/LateApplicationView.ts';
import { BySize } from '../../panels/canvas/BySize.tsx';
import { Canvas } from '../../panels/canvas/Canvas.tsx';
import type { ExpectedMachines } from '../../panels/canvas/machineInputs.ts';
import { Guard } from '../../base/kit/Guard.tsx';
import type { ViewId } from '../../base/stores/views.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { LateTrafficView } from '../../views/traffic/view/LateTrafficView.ts';
import { Saveable } from '../../base/draw/Saveable.tsx';
import { PicturePlace } from '../../base/draw/Place.ts';
import { useIsOpen } from '../../base/item/itemStore.ts';
import { UsersStrip } from './UsersStrip.tsx';

interface Props {
  readonly machines: ExpectedMachines;
}

function ClusterView({ machines }: Props) {
  const outer = use(PicturePlace);
  // A class watches the live demo of a lecture.
  const hasLargeText = useIsOpen('liveUse');
  const place = useMemo(() => ({ ...outer, hasLargeText }), [outer, hasLargeText]);
  return (
    <BySize>
      <PicturePlace value={place}>
        <Canvas machines={machines} />
      </PicturePlace>
    </BySize>
  );
}

const BODIES: Readonly<Record<ViewId, ComponentType<Props>>> = {
  cluster: ClusterView,
  application: () => <LateApplicationView />,
  traffic: () => (
    <>
      <LateTrafficView />
      <SceneCover always />
    </>
  ),
};

/** Renders the chosen view of the map. If one view crashes, the others still open. */
export function MapView(props: Props) {
  const view = useView((s) => s.view);
  const Body = BODIES[view];
  return (
    <Saveable>
      <Guard key={view} what="panel">
        <Body {...props} />
      </Guard>
      <UsersStrip />
    </Saveable>
  );
}
