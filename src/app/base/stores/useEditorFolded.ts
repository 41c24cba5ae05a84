import { create } from 'zustand';
import { editorShown } from './editorStore.ts';
import { useLessonOpen } from './lessonStore.ts';
import { useView } from './viewStore.ts';

let isWatching = false;

const givesWay = (): boolean => isWatching || useView.getState().view === 'traffic';

/** Whether the editor is folded: in Traffic and in a task that is watched, until it is asked for. */
export const useEditorFolded = create<boolean>(givesWay);

/** Records whether a lesson's task needs only the picture and a small terminal. */
export function setWatching(watching: boolean): void {
  if (watching === isWatching) return;
  isWatching = watching;
  useEditorFolded.setState(givesWay(), true);
}

editorShown.subscribe(() => {
  isWatching = false;
  useEditorFolded.setState(false, true);
});
useLessonOpen.subscribe((isOpen) => isOpen || setWatching(false));
useView.subscribe(({ view }, was) => {
  if (view !== was.view) useEditorFolded.setState(givesWay(), true);
});
