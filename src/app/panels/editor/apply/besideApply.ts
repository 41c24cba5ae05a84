import { create } from 'zustand';

/** The element before the Apply button, which holds Compare. */
export const useBesideApply = create<HTMLElement | null>(() => null);

/** Is the `ref` of that element. */
export function setBesideApply(element: HTMLElement | null): void {
  useBesideApply.setState(element, true);
}

/** Counts the clicks there whose result is a picture. A phone then folds the editor. */
export const pictureWanted = create(() => 0);

/** Asks for the editor's room where there is little. */
export function wantPicture(): void {
  pictureWanted.setState((count) => count + 1, true);
}
