/**
 * Calls `moved` once an element has moved, changed its size or left the page, without polling: an
 * intersection observer has exactly the element's box as its root. Returns a function that stops it.
 */
export function watchPlace(el: Element, moved: () => void): () => void {
  const was = el.getBoundingClientRect();
  const { clientWidth, clientHeight } = document.documentElement;
  const insets = [was.top, clientWidth - was.right, clientHeight - was.bottom, was.left];
  const rootMargin = insets.map((inset) => `${-Math.floor(inset)}px`).join(' ');
  const compare = (): void => {
    const { x, y, width, height } = el.getBoundingClientRect();
    if (x !== was.x || y !== was.y || width !== was.width || height !== was.height) moved();
  };
  const threshold = [0, 0.25, 0.5, 0.75, 0.99, 1];
  const observer = new IntersectionObserver(compare, { root: document, rootMargin, threshold });
  observer.observe(el);
  return () => observer.disconnect();
}
