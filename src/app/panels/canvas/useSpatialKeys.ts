import type { KeyboardEvent } from 'react';
import { useCallback } from 'react';
import { isForField, keyIn } from '../../base/kit/keys.ts';

/** The direction of each arrow key. */
export const STEP = {
  left: [-1, 0],
  right: [1, 0],
  up: [0, -1],
  down: [0, 1],
} as const;

/** Opens the menu of a thing, as a right click does. */
function openMenu(on: HTMLElement): void {
  on.dispatchEvent(new MouseEvent('contextmenu', { bubbles: true, cancelable: true }));
}

function items(root: HTMLElement): HTMLElement[] {
  return [...root.querySelectorAll<HTMLElement>('[data-id] > button')];
}

/** Returns the nearest button in a direction, preferring those straight ahead. */
function nearest(from: DOMRect, all: readonly HTMLElement[], dx: number, dy: number) {
  let best: HTMLElement | undefined;
  let distance = Infinity;
  const x = from.x + from.width / 2;
  const y = from.y + from.height / 2;
  for (const el of all) {
    const r = el.getBoundingClientRect();
    const ax = r.x + r.width / 2 - x;
    const ay = r.y + r.height / 2 - y;
    const ahead = ax * dx + ay * dy;
    const aside = Math.abs(ax * dy) + Math.abs(ay * dx);
    const d = ahead + 2.5 * aside;
    if (ahead > 2 && d < distance) [best, distance] = [el, d];
  }
  return best;
}

/**
 * The map is one stop of the Tab key; arrow keys move through machines, components, Pods and objects
 * by their places.
 */
export function useSpatialKeys() {
  const onKeyDown = useCallback((e: KeyboardEvent<HTMLElement>): void => {
    const root = e.currentTarget;
    const target = e.target as HTMLElement;
    const meant = keyIn('map', e);
    // Presses in the map's menus and dialogs arrive here as well.
    if (!meant || e.defaultPrevented || !root.contains(target) || isForField(e)) return;
    // The arrows move within a choice in a callout.
    if (target.matches('.callout input')) return;
    const on = target.closest<HTMLElement>('[data-id] > button');
    if (meant === 'choose' || meant === 'menu') {
      if (!on) return;
      e.preventDefault();
      if (meant === 'menu') openMenu(on);
      else on.click();
      return;
    }
    const step = STEP[meant];
    const all = items(root);
    const next = on ? nearest(on.getBoundingClientRect(), all, step[0], step[1]) : all[0];
    if (!next) return;
    e.preventDefault();
    next.focus();
  }, []);
  return { onKeyDown, tabIndex: 0 };
}
