import { FileCode2 } from 'lucide-react';
import { useCallback, useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Panel, Separator, usePanelRef } from 'react-resizable-panels';
import { Editor } from '../../panels/editor/Editor.tsx';
import { Button } from '../../base/kit/Button.tsx';
import { Guard } from '../../base/kit/Guard.tsx';
import { editorShown, showEditor } from '../../base/stores/editorStore.ts';
import { editorWidth, reopenEditor } from './panelSizes.ts';
import { useWindowResize } from './useWindowResize.ts';

/** The editor's resizable panel, left of the map. Its width follows the window, until the user drags it. */
export function EditorSide() {
  const { t } = useTranslation('frame');
  const panel = usePanelRef();
  const [width] = useState(editorWidth);
  const fit = useCallback(() => {
    if (panel.current?.isCollapsed() === false) panel.current.resize(editorWidth());
  }, [panel]);
  useWindowResize(fit);
  useEffect(() => {
    return editorShown.subscribe(() => {
      if (panel.current?.isCollapsed()) panel.current.resize(reopenEditor());
    });
  }, [panel]);
  return (
    <>
      <Panel
        id="editor"
        panelRef={panel}
        className="panel"
        defaultSize={width}
        minSize={200}
        collapsible
        groupResizeBehavior="preserve-pixel-size"
        onResize={({ inPixels }, _id, before) => {
          // After Traffic, the group restores the width that the editor had before.
          if (!before && width > 0 && Math.abs(inPixels - width) >= 1) panel.current?.resize(width);
        }}
      >
        <Guard what="panel">
          <Editor />
        </Guard>
      </Panel>
      <Separator aria-label={t('separator.editor')} />
    </>
  );
}

/** The folded editor. It keeps its width beside the views, so that they stay in place. */
export function EditorRail() {
  const { t } = useTranslation('frame');
  return (
    <Button
      look="plain"
      icon={FileCode2}
      className="editor-rail flex-row"
      data-id="button/editor"
      onClick={showEditor}
    >
      {t('tab.yaml')}
    </Button>
  );
}
