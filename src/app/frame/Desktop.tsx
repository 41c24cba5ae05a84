import { Group, Panel, Separator, usePanelRef } from 'react-resizable-panels';
import { useEffect, useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { BySize } from '../canvas/BySize.tsx';
import { Canvas } from '../canvas/Canvas.tsx';
import type { ExpectedMachines } from '../canvas/useLayout.ts';
import { Editor } from '../editor/Editor.tsx';
import { Inspector } from '../inspector/Inspector.tsx';
import { WhyOverlay } from '../inspector/why/WhyOverlay.tsx';
import { Guard } from '../kit/Guard.tsx';
import { LessonSlot } from '../lessons/LessonSlot.tsx';
import { editorShown } from '../stores/editorStore.ts';
import { useLateSelection } from '../stores/useLateSelection.ts';
import { useView } from '../stores/viewStore.ts';
import { Bar } from './Bar.tsx';
import { Caption } from './Caption.tsx';
import { Dock } from './Dock.tsx';
import { rememberedSizes } from './rememberedSizes.ts';
import { useDockHeight } from './useDockHeight.ts';

/** The desktop's frame: sizes of DESIGN.md, smaller where the window is. */
function defaults() {
  const { innerWidth: width, innerHeight: height } = window;
  const [editor, inspector] = width <= 1000 ? [236, 224] : width <= 1300 ? [256, 284] : [300, 328];
  return { editor, inspector, dock: height <= 760 ? 36 : 172 };
}

const KEEP = 'preserve-pixel-size';

/** Guards the inspector; a fault is cleared by the next selection. */
function GuardedInspector() {
  const selected = useLateSelection();
  return (
    <Guard what="panel" about={selected}>
      <Inspector />
    </Guard>
  );
}

/** Bar, editor, cluster, inspector, dock and caption. Panels resize, fold and are remembered. */
export function Desktop({ machines }: { machines: ExpectedMachines }) {
  const { t } = useTranslation('frame');
  const size = useMemo(() => ({ ...defaults(), ...rememberedSizes.read() }), []);
  const dock = usePanelRef();
  const open = useView((s) => s.dockOpen);
  const setOpen = useView((s) => s.setDockOpen);
  useEffect(() => {
    if (open) dock.current?.expand();
    else dock.current?.collapse();
  }, [open, dock]);
  useEffect(() => setOpen(size.dock > 36), [size, setOpen]);
  const editor = usePanelRef();
  useEffect(() => editorShown.subscribe(() => editor.current?.expand()), [editor]);
  const remember = useDockHeight(dock);
  return (
    <main className="app">
      <Guard what="strip">
        <Bar />
      </Guard>
      <LessonSlot />
      <Group className="panels" orientation="vertical" id="frame">
        <Panel id="upper" minSize={200}>
          <Group orientation="horizontal" id="sides" style={{ height: '100%' }}>
            <Panel
              id="editor"
              panelRef={editor}
              className="panel"
              defaultSize={size.editor}
              minSize={200}
              collapsible
              groupResizeBehavior={KEEP}
              onResize={(s) => rememberedSizes.write({ editor: s.inPixels })}
            >
              <Guard what="panel">
                <Editor />
              </Guard>
            </Panel>
            <Separator aria-label={t('separator.editor')} />
            <Panel id="canvas" className="panel" minSize={280}>
              <Guard what="panel">
                <BySize>
                  <Canvas machines={machines} />
                </BySize>
              </Guard>
              <Guard what="panel">
                <WhyOverlay />
              </Guard>
            </Panel>
            <Separator aria-label={t('separator.inspector')} />
            <Panel
              id="inspector"
              className="panel"
              defaultSize={size.inspector}
              minSize={220}
              collapsible
              groupResizeBehavior={KEEP}
              onResize={(s) => rememberedSizes.write({ inspector: s.inPixels })}
            >
              <GuardedInspector />
            </Panel>
          </Group>
        </Panel>
        <Separator aria-label={t('separator.dock')} />
        <Panel
          id="dock"
          className="panel"
          panelRef={dock}
          defaultSize={size.dock}
          minSize={160}
          maxSize="75%"
          collapsible
          collapsedSize={36}
          groupResizeBehavior={KEEP}
          onResize={(s) => {
            remember(s.inPixels);
            setOpen(s.inPixels > 40);
          }}
        >
          <Guard what="panel">
            <Dock />
          </Guard>
        </Panel>
      </Group>
      <Guard what="strip">
        <Caption />
      </Guard>
    </main>
  );
}
