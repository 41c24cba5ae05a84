import { useEffect, useEffectEvent } from 'react';
import type { BlockPanel } from '../../../base/link/blockPanels.ts';
import { useLink } from '../../../base/link/linkStore.ts';
import { editorShown, useEditor } from '../../../base/stores/editorStore.ts';
import { isOpen } from '../../../base/item/itemStore.ts';
import { selectionOfKey } from '../../../base/stores/findSelection.ts';
import {
  frontPanel,
  select,
  setDockOpen,
  showView,
  useView,
} from '../../../base/stores/viewStore.ts';
import { useWhy } from '../../../base/stores/whyStore.ts';
import { readCluster } from '../../../base/stores/clusterStore.ts';

/**
 * Calls back when an action of the reader leads to a panel: a selection to the inspector, a changed
 * manifest to the editor. So no button of a block points to something that cannot be seen.
 */
export function useRequestedPanel(onRequest: (panel: BlockPanel) => void): void {
  const report = useEffectEvent(onRequest);
  useEffect(() => {
    let used = false;
    let staysInView = false;
    const onUse = ({ target }: Event): void => {
      used = true;
      staysInView = target instanceof Element && target.closest('[data-stays-in-view]') !== null;
    };
    const listening = new AbortController();
    for (const type of ['pointerdown', 'keydown', 'click']) {
      window.addEventListener(type, onUse, { capture: true, signal: listening.signal });
    }
    // What the link selects or opens by itself does not cover the panels that it names.
    const request = (panel: BlockPanel, isOptional = false): void => {
      // The editor would cover the picture in which such an input shows its effect.
      if (used && !(staysInView && isOptional)) report(panel);
    };
    setDockOpen(false);
    const stops = [
      useView.subscribe((now, was) => {
        if (now.selected !== was.selected && now.selected !== '') request('inspector');
        // A block has no tabs of views that would lead back to the map.
        const isTasks = now.view === 'traffic' && isOpen('lesson');
        if (used && now.view !== was.view && was.view === 'cluster' && !isTasks) {
          showView(was.view);
          report(now.view === 'traffic' ? 'path' : 'application');
        }
        const panel = frontPanel(now);
        if (!panel || panel === 'traffic') return;
        setDockOpen(false);
        report(panel);
      }),
      useWhy.subscribe((now, was) => {
        if (now.subject && now.subject !== was.subject) request('why');
        if (!now.cell || now.cell === was.cell) return;
        select(selectionOfKey(`Pod/${now.name}`, readCluster()));
        request('inspector');
      }),
      useEditor.subscribe((now, was) => {
        // The link's steps open their files, also after the reader's first key.
        if (useLink.getState().opening) return;
        // A line that is lit in passing, as at a request's stop, does not open the editor.
        if (now.lit !== was.lit && now.reveal?.focus === false) return;
        const typed = document.activeElement?.closest('.terminal');
        const changed = now.files !== was.files && !typed;
        if (changed || now.active !== was.active || now.reveal !== was.reveal)
          request('editor', true);
      }),
      editorShown.subscribe((shown) => request('editor', shown?.isOptional)),
      () => listening.abort(),
    ];
    return () => stops.forEach((stop) => stop());
  }, []);
}
