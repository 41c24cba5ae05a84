import { useSyncExternalStore } from 'react';

/**
 * Windows that have no room for editor, map and inspector beside each other: phones, and laptops at
 * 150 % and more. Stylesheets select by the frame that this chooses: `.narrow` or `.app`.
 */
export const NARROW = '(max-width: 900px)';

/** Windows that are too low for a picture, such as a laptop's at 200 %. The page scrolls in them. */
export const LOW_WINDOW =
  '(orientation: landscape) and (max-width: 1100px) and (max-height: 559px)';

/** Whether a media query holds, live. */
export function useMedia(query: string): boolean {
  return useSyncExternalStore(
    (changed) => {
      const list = window.matchMedia(query);
      list.addEventListener('change', changed);
      return () => list.removeEventListener('change', changed);
    },
    () => window.matchMedia(query).matches,
    // Markup that is rendered to a string has no window.
    () => false,
  );
}
