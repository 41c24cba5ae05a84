import { create } from 'zustand';
import { useView } from './viewStore.ts';

/** Whether the view Application is at its tab Access. That ends with the view. */
export const useAccessShown = create<boolean>(() => false);

/** Opens or leaves the tab Access. */
export function setAccessShown(isShown: boolean): void {
  useAccessShown.setState(isShown, true);
}

useView.subscribe(({ view }, was) => view !== was.view && setAccessShown(false));
