import type { ComponentType } from 'react';
import { SceneCover } from '../../panels/canvas/SceneCover.tsx';
import { LateApplicationView } from '../../views/application/LateApplicationView.ts';
import { BySize } from '../../panels/canvas/BySize.tsx';
import { Canvas } from '../../panels/canvas/Canvas.tsx';
import type { ExpectedMachines } from '../../panels/canvas/machineInputs.ts';
import type { ViewId } from '../../base/stores/views.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { LateTrafficView } from '../../views/traffic/view/LateTrafficView.ts';

interface Props {
  readonly machines: ExpectedMachines;
}

function ClusterView({ machines }: Props) {
  return (
    <BySize>
      <Canvas machines={machines} />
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

/** Renders the chosen view of the map. */
export function MapView(props: Props) {
  const Body = BODIES[useView((s) => s.view)];
  return <Body {...props} />;
}
