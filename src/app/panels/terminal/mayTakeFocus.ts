/** Returns whether the terminal may take the focus. In an embedded page that would scroll the host page. */
export function mayTakeFocus(): boolean {
  return window.top === window || document.hasFocus();
}
