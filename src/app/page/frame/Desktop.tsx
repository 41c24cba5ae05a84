import { Group, Panel, Separator, usePanelRef } from 'react-resizable-panels';
import { useEffect, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ExpectedMachines } from '../../panels/canvas/useLayout.ts';
import { Guard } from '../../base/kit/Guard.tsx';
import { LessonSlot } from '../lessons/LessonSlot.tsx';
import { setDockOpen, useView } from '../../base/stores/viewStore.ts';
import { Bar } from './Bar.tsx';
import { Caption } from './Caption.tsx';
import { Dock } from './Dock.tsx';
import { EditorRail, EditorSide } from './EditorSide.tsx';
import { DOCK_FOLDED, firstSizes } from './panelSizes.ts';
import { MapArea } from './MapArea.tsx';
import { firstDockHeight, useDockHeight } from './useDockHeight.ts';
import { useEditorFolded } from './useEditorFolded.ts';

const KEEP = 'preserve-pixel-size';

/** Bar, editor, cluster, inspector, dock and caption. Panels resize, fold and are remembered. */
export function Desktop({ machines }: { machines: ExpectedMachines }) {
  const { t } = useTranslation('frame');
  const size = useMemo(() => firstSizes(), []);
  const [dockHeight] = useState(() => firstDockHeight(size.dock));
  const dock = usePanelRef();
  const open = useView((s) => s.dockOpen);
  useEffect(() => {
    if (open) dock.current?.expand();
    else dock.current?.collapse();
  }, [open, dock]);
  const folded = useEditorFolded();
  const remember = useDockHeight(dock);
  return (
    <main className="app">
      <Guard what="strip">
        <Bar />
      </Guard>
      <LessonSlot />
      <div className="sides">
        {folded && <EditorRail />}
        <Group className="panels" orientation="horizontal" id="sides">
          {!folded && <EditorSide />}
          <Panel id="middle" minSize={500}>
            <Group orientation="vertical" id="frame" style={{ height: '100%' }}>
              <Panel id="upper" minSize={200}>
                <MapArea machines={machines} />
              </Panel>
              <Separator aria-label={t('separator.dock')} />
              <Panel
                id="dock"
                className="panel"
                panelRef={dock}
                defaultSize={dockHeight}
                minSize={160}
                maxSize="75%"
                collapsible
                collapsedSize={DOCK_FOLDED}
                groupResizeBehavior={KEEP}
                onResize={(s, _id, before) => {
                  if (before && Math.abs(before.inPixels - s.inPixels) >= 1) remember(s.inPixels);
                  setDockOpen(s.inPixels > 40);
                }}
              >
                <Guard what="panel">
                  <Dock />
                </Guard>
              </Panel>
            </Group>
          </Panel>
        </Group>
      </div>
      <Guard what="strip">
        <Caption />
      </Guard>
    </main>
  );
}
