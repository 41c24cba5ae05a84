import { reveal } from '../../../base/kit/reveal.ts';

/** Keeps a paragraph in view while the conditions above it get their results, unless the learner has scrolled. `whole` is shown as far as it fits. */
export function keepInView(paragraph: Element | null, whole?: Element): (() => void) | undefined {
  if (!paragraph) return undefined;
  const box = paragraph.closest('.task-text')!;
  const show = (): void => {
    if (whole) reveal(whole);
    reveal(paragraph);
  };
  show();
  let top = box.scrollTop;
  const observer = new ResizeObserver(() => {
    if (box.scrollTop !== top) return;
    show();
    top = box.scrollTop;
  });
  observer.observe(box.firstElementChild!);
  // A further row of buttons makes the box lower.
  observer.observe(box);
  return () => observer.disconnect();
}
