import { activeFile, useEditor } from '../../../base/stores/editorStore.ts';

/** In a text of up to this many lines, scrolling does not lose the reader's place. */
const SHORT_LINES = 30;

/** Returns whether the text scrolls to its lit lines: a long one only if they block a Pod or were rejected. */
export function scrollsToLit(): boolean {
  const state = useEditor.getState();
  const isShort = activeFile(state).text.split('\n', SHORT_LINES + 1).length <= SHORT_LINES;
  return isShort || state.litTone !== 'blue';
}
