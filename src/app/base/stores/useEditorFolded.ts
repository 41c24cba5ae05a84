import { create } from 'zustand';
import { editorShown } from './editorStore.ts';
import { useLessonOpen } from './lessonStore.ts';
import { useView } from './viewStore.ts';

let isWatching = false;
let isCrowded = false;

const givesWay = (): boolean => isWatching || isCrowded || useView.getState().view === 'traffic';

/** Whether the editor is folded: in Traffic, in a task that is watched and in a crowded window, until it is asked for. */
export const useEditorFolded = create<boolean>(givesWay);

/** Records whether a lesson's task needs only the picture and a small terminal. */
export function setWatching(watching: boolean): void {
  if (watching === isWatching) return;
  isWatching = watching;
  useEditorFolded.setState(givesWay(), true);
}

/** Records whether other panels leave the picture too little room. */
export function setCrowded(crowded: boolean): void {
  if (crowded === isCrowded) return;
  isCrowded = crowded;
  useEditorFolded.setState(givesWay(), true);
}

editorShown.subscribe(() => {
  isCrowded = false;
  isWatching = false;
  useEditorFolded.setState(false, true);
});
useLessonOpen.subscribe((isOpen) => isOpen || setWatching(false));
useView.subscribe(({ view }, was) => {
  if (view !== was.view) useEditorFolded.setState(givesWay(), true);
});
