import { editorShown } from '../../../base/stores/editorStore.ts';
import { foldTools, showPane, usePanes } from '../../../base/stores/paneStore.ts';
import { findSelection } from '../../../base/stores/selectedKey.ts';
import { useView } from '../../../base/stores/viewStore.ts';
import { pictureWanted } from '../../../panels/editor/apply/besideApply.ts';

/** Shows the inspector for what the learner selects, and afterwards what it has covered. */
function followSelection(): () => void {
  let covered: ReturnType<typeof usePanes.getState> | undefined;
  return useView.subscribe(({ selected }, was) => {
    if (selected === was.selected) return;
    const panes = usePanes.getState();
    if (selected !== '') {
      if (selected === findSelection(panes.subject)) return;
      if (panes.tool !== 'inspector') covered = panes;
      return showPane('inspector');
    }
    const before = covered;
    covered = undefined;
    if (panes.tool !== 'inspector' || before?.subject !== panes.subject) return;
    if (before.tool) showPane(before.tool);
    else foldTools();
    showPane(panes.front === 'inspector' ? before.front : panes.front);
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
    editorShown.subscribe((shown) => shown?.isOptional || showPane('editor')),
    pictureWanted.subscribe(() => showPane('picture')),
  ];
  return () => stops.forEach((stop) => stop());
}
