import { useCallback } from 'react';

const focusedIn = new WeakMap<HTMLElement, HTMLElement>();

/** Returns an element for a portal whose content keeps its state when it moves to another `Place`. */
export function movablePart(): HTMLElement {
  const part = document.createElement('div');
  part.className = 'movable';
  return part;
}

/** Shows a movable part. The focus moves with it. */
export function Place({ part }: { part: HTMLElement }) {
  const hold = useCallback(
    (place: HTMLElement | null) => {
      place?.append(part);
      if (document.activeElement === document.body)
        focusedIn.get(part)?.focus({ preventScroll: true });
      focusedIn.delete(part);
      return () => {
        const focused = document.activeElement;
        if (focused instanceof HTMLElement && part.contains(focused)) focusedIn.set(part, focused);
        part.remove();
      };
    },
    [part],
  );
  return <div className="movable" ref={hold} />;
}
