import { create } from 'zustand';
import { editorShown } from '../../base/stores/editorStore.ts';
import { useView } from '../../base/stores/viewStore.ts';

/** Whether the editor is folded: from opening Traffic until the editor is asked for. */
export const useEditorFolded = create<boolean>(() => useView.getState().view === 'traffic');

editorShown.subscribe(() => useEditorFolded.setState(false, true));
useView.subscribe(({ view }, was) => {
  if (view !== was.view) useEditorFolded.setState(view === 'traffic', true);
});
