import { create } from 'zustand';
import { editorShown } from './editorStore.ts';
import { useView } from './viewStore.ts';

let isCrowded = false;

const givesWay = (): boolean => isCrowded || useView.getState().view === 'traffic';

/** Whether the editor is folded: in Traffic and in a crowded window, until it is asked for. */
export const useEditorFolded = create<boolean>(givesWay);

/** Records whether other panels leave the picture too little room. */
export function setCrowded(crowded: boolean): void {
  if (crowded === isCrowded) return;
  isCrowded = crowded;
  useEditorFolded.setState(givesWay(), true);
}

editorShown.subscribe(() => {
  isCrowded = false;
  useEditorFolded.setState(false, true);
});
useView.subscribe(({ view }, was) => {
  if (view !== was.view) useEditorFolded.setState(givesWay(), true);
});
