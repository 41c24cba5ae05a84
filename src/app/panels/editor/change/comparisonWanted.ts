import { create } from 'zustand';
import type { EditorFile } from '../../../base/stores/editorStore.ts';

/** The file at the last click on Compare, until Over time has opened its comparison. */
export const comparisonWanted = create<EditorFile | undefined>(() => undefined);

/** Asks for the comparison of a file, or with undefined ends the request. */
export function wantComparison(file: EditorFile | undefined): void {
  comparisonWanted.setState(file, true);
}
