import { Group, Panel, Separator, usePanelRef } from 'react-resizable-panels';
import { useEffect, useReducer, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { pxProperties } from '../../base/kit/pxProperties.ts';
import { useTypeScale } from '../../base/kit/typeScale.ts';
import { setDockOpen, useView } from '../../base/stores/viewStore.ts';
import { EditorRail, EditorSide } from './EditorSide.tsx';
import { DOCK_FOLDED, editorWidth, firstSizes, rememberWidth } from './panelSizes.ts';
import { MapArea } from './MapArea.tsx';
import { Place } from './Place.tsx';
import type { LayoutProps } from './LayoutProps.ts';
import { firstDockHeight, useDockHeight } from './useDockHeight.ts';
import { useWindowResize } from './useWindowResize.ts';
import { useEditorFolded } from '../../base/stores/useEditorFolded.ts';

/** The dock below the map. */
function DockBelow({ dock }: Pick<LayoutProps, 'dock'>) {
  const { t } = useTranslation('frame');
  const [dockHeight] = useState(() => firstDockHeight(firstSizes().dock));
  const panel = usePanelRef();
  const open = useView((s) => s.dockOpen);
  const wasOpen = useRef(open);
  useEffect(() => {
    // It appears with the right height, and cannot be resized before its group has measured it.
    if (open === wasOpen.current) return;
    wasOpen.current = open;
    if (open) panel.current?.expand();
    else panel.current?.collapse();
  }, [open, panel]);
  const scale = useTypeScale();
  const remember = useDockHeight(panel);
  return (
    <>
      <Separator aria-label={t('separator.dock')} />
      <Panel
        id="dock"
        className="panel"
        panelRef={panel}
        defaultSize={dockHeight}
        minSize={160 * scale}
        maxSize="75%"
        collapsible
        collapsedSize={DOCK_FOLDED * scale}
        groupResizeBehavior="preserve-pixel-size"
        onResize={(s, _id, before) => {
          // While the window grows, a folded dock is briefly higher than its tabs.
          const isOpen = panel.current?.isCollapsed() === false;
          // After the terminal was beside the map, the group restores the height from before.
          if (!before && isOpen !== open) return panel.current?.resize(open ? dockHeight : 0);
          if (before && Math.abs(before.inPixels - s.inPixels) >= 1)
            remember(isOpen ? s.inPixels : DOCK_FOLDED);
          if (isOpen !== useView.getState().dockOpen) setDockOpen(isOpen);
        }}
      >
        <Place part={dock} />
      </Panel>
    </>
  );
}

/** The job Build: editor and map, and the dock below the map. */
export function BuildLayout({ machines, dock }: LayoutProps) {
  const [, fit] = useReducer((fits: number) => fits + 1, 0);
  useWindowResize(fit);
  const width = editorWidth() / useTypeScale();
  // An editor that was dragged shut has nothing to fold.
  const folded = useEditorFolded() && width > 0;
  return (
    <div className="sides" style={folded ? pxProperties({ folded: width }) : {}}>
      {folded && <EditorRail />}
      <Group
        className="panels"
        orientation="horizontal"
        id="sides"
        onLayoutChanged={rememberWidth('editor', 'sides')}
      >
        {!folded && <EditorSide />}
        <Panel id="middle" minSize={500}>
          <Group orientation="vertical" id="frame" style={{ height: '100%' }}>
            <Panel id="upper" minSize={200}>
              <MapArea machines={machines} />
            </Panel>
            <DockBelow dock={dock} />
          </Group>
        </Panel>
      </Group>
    </div>
  );
}
