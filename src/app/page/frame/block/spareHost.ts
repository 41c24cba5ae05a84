/** Scrolls each box around an element just far enough to show it. The host's page is not among them. */
function scrollWithin(element: Element): void {
  const beyond = (start: number, end: number, from: number, to: number): number =>
    start < from ? start - from : Math.max(0, Math.min(end - to, start - from));
  for (let box = element.parentElement; box; box = box.parentElement) {
    const isRoot = box === document.documentElement;
    if (!isRoot && !/auto|scroll/.test(getComputedStyle(box).overflow)) continue;
    const { top, bottom, left, right } = element.getBoundingClientRect();
    const { x, y } = isRoot ? { x: 0, y: 0 } : box.getBoundingClientRect();
    box.scrollBy(
      beyond(left, right, x, x + box.clientWidth),
      beyond(top, bottom, y, y + box.clientHeight),
    );
  }
}

/**
 * Keeps a block from scrolling its host page or taking its focus. In a frame, `focus` and
 * `scrollIntoView` do both. They are replaced here because the editor, the terminal and the menus
 * call them from their libraries.
 */
export function spareHost(): void {
  if (window.top === window) return;
  // On a touch screen, a tap on a button does not focus the frame.
  let isPressed = false;
  window.addEventListener('pointerdown', () => (isPressed = true), true);
  window.addEventListener('blur', () => (isPressed = false));
  Element.prototype.scrollIntoView = function scrollIntoView() {
    scrollWithin(this);
  };
  for (const { prototype } of [HTMLElement, SVGElement]) {
    // oxlint-disable-next-line typescript/unbound-method -- it is called with its element
    const nativeFocus = prototype.focus;
    prototype.focus = function focus(this: HTMLElement, options) {
      if (!isPressed && !document.hasFocus()) return;
      nativeFocus.call(this, { ...options, preventScroll: true });
      if (!options?.preventScroll && document.activeElement === this) scrollWithin(this);
    };
  }
}
