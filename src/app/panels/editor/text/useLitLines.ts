import { useEffect, useRef } from 'react';
import {
  activeFile,
  setLitLines,
  unlightLines,
  useEditor,
} from '../../../base/stores/editorStore.ts';

/** Highlights lines of the active file while a component is shown. */
export function useLitLines(lines: readonly number[], tone: 'blue' | 'amber'): void {
  const firstText = useRef(useEditor((state) => activeFile(state).text));
  useEffect(() => {
    const state = useEditor.getState();
    // A fix that was made meanwhile has highlighted its own lines.
    const showsFix = state.lit.length > 0 && activeFile(state).text !== firstText.current;
    if (lines.length === 0 || showsFix) return undefined;
    setLitLines(lines, tone);
    return () => unlightLines(lines);
  }, [lines, tone]);
}
