import { setFocus, useApplication } from '../../../base/stores/applicationStore.ts';
import { select, useView } from '../../../base/stores/viewStore.ts';
import { seek, useDiagram } from '../diagram/diagramStore.ts';
import { leaveProblem } from '../problems/currentProblem.ts';
import { isFocusByPointer } from '../../../base/kit/followFocus.ts';

/** Returns whether the keyboard's focus must follow into the next drawing. After a click in Present, the keys stay the clicker's. */
function isInDrawing(): boolean {
  const isClicked = useView.getState().presenting && isFocusByPointer();
  return !isClicked && document.activeElement?.closest('.dg, .focus-back') != null;
}

/** Shows an object in detail, unless the whole application is drawn that way. */
export function openFocus(key: string): void {
  if (key === '' || useDiagram.getState().form === 'whole') return;
  if (isInDrawing()) seek(key);
  setFocus(key);
}

/** Shows the whole application. The keyboard returns to the card of the focus. */
export function closeFocus(): void {
  const { focus } = useApplication.getState();
  if (focus !== '' && isInDrawing()) seek(focus);
  setFocus('');
}

/** Does what the way back does. A selection or an open problem would lead into the focus again. */
export function leaveFocus(): void {
  select('');
  leaveProblem();
  closeFocus();
}
