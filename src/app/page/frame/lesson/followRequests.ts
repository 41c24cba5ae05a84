import { currentScreen, watchScreen } from '../../../base/screen/currentScreen.ts';
import { activeVerdicts, editorShown, useEditor } from '../../../base/stores/editorStore.ts';
import { expectSelection, foldTools, showPane, usePanes } from '../../../base/stores/paneStore.ts';
import { findSelection } from '../../../base/stores/findSelection.ts';
import { useView } from '../../../base/stores/viewStore.ts';
import { useApplying } from '../../../panels/editor/apply/applying.ts';
import { pictureWanted } from '../../../panels/editor/apply/besideApply.ts';
import { readCluster } from '../../../base/stores/clusterStore.ts';

/** Shows the inspector for what the learner selects, and afterwards what it has covered. */
function followSelection(): () => void {
  let covered: ReturnType<typeof usePanes.getState> | undefined;
  return useView.subscribe(({ selected, selections }, was) => {
    if (selections === was.selections) return;
    const panes = usePanes.getState();
    if (selected !== '') {
      if (selected === findSelection(panes.subject, readCluster())) return expectSelection('');
      if (panes.tool !== 'inspector') covered = panes;
      return showPane('inspector');
    }
    const before = covered;
    covered = undefined;
    if (panes.tool !== 'inspector' || was.selected === '') return;
    if (panes.arrangement === 'picture' && !before?.tool) foldTools();
    else showPane(before?.tool ?? 'terminal');
    showPane(panes.front === 'inspector' ? 'picture' : panes.front);
  });
}

/** On a phone, what the inspector opens in the picture would stay behind it. */
function followPicture(): () => void {
  const read = (): string => {
    const { view, show, subject, why, scene, panel } = currentScreen();
    return [view, show, subject, why, scene, panel === 'controlplane'].join();
  };
  let last = read();
  return watchScreen(() => {
    const before = last;
    last = read();
    if (last !== before && usePanes.getState().front === 'inspector') showPane('picture');
  });
}

/** Brings a pane to the front when a button or a link asks for it. Returns how to stop. */
export function followRequests(): () => void {
  const showDock = (): void => {
    const { dockOpen, tab } = useView.getState();
    if (dockOpen) showPane(tab === 'terminal' ? tab : 'history');
  };
  showDock();
  const stops = [
    useView.subscribe(({ dockOpen, tab }, was) => {
      if (dockOpen !== was.dockOpen || tab !== was.tab) showDock();
    }),
    followSelection(),
    followPicture(),
    // A phone shows what Apply does. A refusal is explained in the editor.
    useApplying.subscribe(({ pending }, was) => {
      const editor = useEditor.getState();
      if (pending || !was.pending || editor.applied === '') return;
      if (activeVerdicts(editor).every(({ ok }) => ok)) showPane('picture');
    }),
    editorShown.subscribe((shown) => shown?.isOptional || showPane('editor')),
    pictureWanted.subscribe(() => showPane('picture')),
  ];
  return () => stops.forEach((stop) => stop());
}
