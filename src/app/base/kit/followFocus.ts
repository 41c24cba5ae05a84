/** Elements in which every key types text. */
export const TEXT_FIELDS =
  'input:not([type=radio], [type=checkbox], [type=range]), textarea, [contenteditable], .monaco-editor, .xterm';

/** Menus and dialogs, which have the focus and the keys until they close. */
export const POPUPS = '[role=dialog], [role=menu], .dialog-overlay';

/** A menu, or its button while the menu's code loads. The menu closes if anything else takes the focus. */
export const OPEN_MENU = '[role=menu], [aria-haspopup][aria-expanded=true]';

/** `:focus-visible` cannot tell, because any key turns it on. */
let isByPointer = false;
/** What had the focus last, outside of menus and dialogs. */
let focused: HTMLElement | undefined;
/** The field that had the focus until the last click. */
let leftField: HTMLElement | undefined;

/** Returns whether the focus is where a click has left it, or where a script has put it since. */
export function isFocusByPointer(): boolean {
  return isByPointer;
}

/** After a dialog, focuses the field in which the user was typing, or else the control that opened it. */
export function returnFocus(): void {
  for (const element of [leftField, focused])
    if (document.activeElement === document.body) element?.focus({ preventScroll: true });
}

const isIn = (target: EventTarget | null, selector: string): boolean =>
  (target as Element | null)?.closest?.(selector) != null;

/** Records how the focus moves in a window. */
export function followFocus(where: Window): void {
  let heldKey = '';
  const onPointer = ({ target, pointerType }: PointerEvent): void => {
    isByPointer = true;
    heldKey = '';
    if (isIn(target, POPUPS)) return;
    const active = where.document.activeElement as HTMLElement;
    // On a touchscreen, a field would bring the keyboard back.
    leftField = pointerType === 'mouse' && isIn(active, TEXT_FIELDS) ? active : undefined;
    focused = active.contains(target as Node) ? active : undefined;
  };
  const onKey = ({ type, key, target }: KeyboardEvent): void => {
    heldKey = type === 'keydown' ? key : '';
    // Of a Tab that enters the page, only the release arrives.
    if (key === 'Tab') isByPointer = false;
    if (type === 'keyup' || isIn(target, POPUPS)) return;
    leftField = undefined;
    focused = target as HTMLElement;
  };
  const onFocus = ({ target }: FocusEvent): void => {
    if (/^(Arrow|Home|End|F6)/.test(heldKey)) isByPointer = false;
    if (isIn(target, POPUPS)) return;
    focused = target as HTMLElement;
    if (isIn(target, TEXT_FIELDS)) leftField = undefined;
  };
  where.addEventListener('pointerdown', onPointer, true);
  where.addEventListener('keydown', onKey, true);
  where.addEventListener('keyup', onKey, true);
  where.addEventListener('focusin', onFocus, true);
}
