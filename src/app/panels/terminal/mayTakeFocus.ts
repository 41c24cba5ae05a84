import { OPEN_MENU } from '../../base/kit/followFocus.ts';

/**
 * Returns whether the terminal may take the focus. While it loaded, the user may have moved on to a menu,
 * the editor, the map or a result. In an embedded page, taking the focus would scroll the host page.
 */
export function mayTakeFocus(): boolean {
  if (
    document.activeElement?.closest(
      `${OPEN_MENU}, .editor-text, .stage, .node-editor, .result-switch, .lesson-tabs :focus-visible`,
    )
  )
    return false;
  // A tall lesson also shows the terminal during a task for the editor.
  if (document.querySelector('.lesson-tool[data-secondary]')) return false;
  return window.top === window || document.hasFocus();
}
