/** What a picture has while it waits for its code, its facts or its size. */
const WAITING = [
  '.skeleton',
  '.lecture-figure[data-waiting]',
  '.slide-picture:empty',
  '.picture-frame-parent:empty',
  '.picture-frame-content:empty',
  '.dg:empty',
  '.sched-large:empty',
].join();

/** Returns whether the pictures in an element have all that they need. */
export function isDrawn(element: Element): boolean {
  return !element.querySelector(WAITING);
}
