import { useEditor } from '../stores/editorStore.ts';
import { selectWhenThere } from '../stores/selectWhenThere.ts';
import { NARROW } from './useMedia.ts';

/**
 * Selects what Apply was about, unless the window is narrow: there a
 * selection opens another tab. Called once.
 */
export function followApplied(): void {
  useEditor.subscribe(({ applied }, was) => {
    if (applied === '' || applied === was.applied || window.matchMedia(NARROW).matches) return;
    selectWhenThere(applied);
  });
}
