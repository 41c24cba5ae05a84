import { ArrowLeft } from 'lucide-react';
import { Group, Panel, Separator, usePanelRef } from 'react-resizable-panels';
import { useCallback, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { can } from '../../base/stores/permissions.ts';
import type { ExpectedMachines } from '../../panels/canvas/machineInputs.ts';
import { Inspector } from '../../views/inspector/Inspector.tsx';
import { WhyOverlay } from '../../views/inspector/why/WhyOverlay.tsx';
import { Button } from '../../base/kit/Button.tsx';
import { Guard } from '../../base/kit/Guard.tsx';
import { isScripted } from '../../base/link/screenUrl.ts';
import { useLateSelection } from '../../base/stores/useLateSelection.ts';
import { domName } from '../../base/stores/views.ts';
import { InViewBar } from '../../base/picture/InViewBar.tsx';
import { returnToMap, select, useView } from '../../base/stores/viewStore.ts';
import { useWhy } from '../../base/stores/whyStore.ts';
import { ClusterNotes } from './ClusterNotes.tsx';
import { MapView } from './MapView.tsx';
import { PanelBody } from './PanelBody.tsx';
import { firstSizes, rememberWidth } from './panelSizes.ts';
import { useWindowResize } from './useWindowResize.ts';
import { ViewBar } from './ViewBar.tsx';

/** An inspector that the visitor has dragged shut stays shut, unless a script or a click needs it. */
function firstWidth(): number {
  const needed = useView.getState().selected !== '' || isScripted(window.location);
  return firstSizes({ inspectorNeeded: needed }).inspector;
}

function InspectorPanel() {
  const { t } = useTranslation('frame');
  const [width] = useState(firstWidth);
  const selected = useLateSelection();
  const panel = usePanelRef();
  useWindowResize(useCallback(() => panel.current?.resize(firstWidth()), [panel]));
  return (
    <>
      <Separator aria-label={t('separator.inspector')} />
      <Panel
        id="inspector"
        className="panel inspector-panel"
        defaultSize={width}
        minSize={220}
        collapsible
        groupResizeBehavior="preserve-pixel-size"
        panelRef={panel}
      >
        <Guard what="panel" about={selected}>
          <Inspector />
        </Guard>
      </Panel>
    </>
  );
}

/** Takes the focus from the map that has gone, and gives it to the view's tab when the map returns. */
function holdFocus(button: HTMLElement | null): () => void {
  const isLost = (): boolean => document.activeElement === document.body;
  if (isLost()) button?.focus();
  return () =>
    queueMicrotask(() => {
      if (isLost()) document.getElementById(`tab-${domName(useView.getState().view)}`)?.focus();
    });
}

function ControlPlane() {
  const { t } = useTranslation('frame');
  return (
    <>
      <InViewBar slot="start">
        <Button
          look="bare"
          icon={ArrowLeft}
          data-id="button/show-map"
          ref={holdFocus}
          onClick={returnToMap}
        >
          {t('showMap')}
        </Button>
      </InViewBar>
      <PanelBody tab="controlplane" />
    </>
  );
}

/** The chosen view, or the control plane in its place. */
export function Shown({ machines }: { machines: ExpectedMachines }) {
  const view = useView((s) => s.view);
  if (useView((s) => s.inPlace === 'controlplane')) return <ControlPlane />;
  return (
    <>
      <MapView machines={machines} />
      <Guard what="panel" about={view}>
        <WhyOverlay />
      </Guard>
    </>
  );
}

/** The map in the column of the job Type. The inspector takes its place while something is selected. */
export function SmallMapArea({ machines }: { machines: ExpectedMachines }) {
  const view = useView((s) => s.view);
  const selected = useView((s) => s.selected);
  const inspecting = useWhy((s) => !s.subject) && selected !== '';
  return (
    <div className="map-area">
      <div>
        <ViewBar hasManualLink onChosen={() => select('')} />
        <ClusterNotes />
      </div>
      <div id={`panel-${domName(view)}`} className="panel" inert={inspecting}>
        <Shown machines={machines} />
      </div>
      {inspecting && (
        <div className="panel inspector-panel">
          <Guard what="panel" about={selected}>
            <Inspector />
          </Guard>
        </div>
      )}
    </div>
  );
}

/** The map under its tabs. The inspector is beside it while something is selected, and with Details it sums up a large cluster. */
export function MapArea({ machines }: { machines: ExpectedMachines }) {
  const view = useView((s) => s.view);
  const isInside = useView((s) => s.inPlace === 'controlplane');
  const hasOverview = useCluster((s) => s.large) && can('change') && view === 'cluster';
  const inspecting = useView((s) => s.selected !== '' || (hasOverview && s.details && !s.inPlace));
  return (
    <div className="map-area">
      <div>
        <ViewBar hasManualLink hasSlots isFolded={isInside} />
        <ClusterNotes />
      </div>
      <Group
        orientation="horizontal"
        id="map-area"
        onLayoutChanged={rememberWidth('inspector', 'map-area')}
      >
        <Panel id={`panel-${domName(view)}`} className="panel" minSize={280}>
          <Shown machines={machines} />
        </Panel>
        {inspecting && <InspectorPanel />}
      </Group>
    </div>
  );
}
