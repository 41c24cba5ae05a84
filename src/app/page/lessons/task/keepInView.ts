import { reveal } from '../../../base/kit/reveal.ts';

/** Keeps a paragraph in view while the conditions above it get their results, unless the learner has scrolled. */
export function keepInView(paragraph: HTMLElement | null): (() => void) | undefined {
  if (!paragraph) return undefined;
  const box = paragraph.closest('.task-text')!;
  reveal(paragraph);
  let top = box.scrollTop;
  const observer = new ResizeObserver(() => {
    if (box.scrollTop !== top) return;
    reveal(paragraph);
    top = box.scrollTop;
  });
  observer.observe(box.firstElementChild!);
  // A further row of buttons makes the box lower.
  observer.observe(box);
  return () => observer.disconnect();
}
