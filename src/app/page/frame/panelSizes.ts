import type { PanelProps } from 'react-resizable-panels';
import { useView } from '../../base/stores/viewStore.ts';
import { rememberedSizes } from './rememberedSizes.ts';

/** Height of the dock when it shows only its tabs, px. */
export const DOCK_FOLDED = 36;

/** Returns the sizes with which the panels appear: the visitor's own, or those that fit the window. */
export function firstSizes({ inspectorNeeded = false } = {}) {
  const { innerWidth: width, innerHeight: height } = window;
  const [editor, inspector] = width <= 1100 ? [300, 240] : width <= 1300 ? [360, 284] : [400, 328];
  const { details } = useView.getState();
  const dock = details && height > 760 ? 172 : DOCK_FOLDED;
  // With Details the map shares its room with the inspector.
  const sizes = {
    editor: details ? editor - 48 : editor,
    inspector,
    dock,
    ...rememberedSizes.read(),
  };
  return inspectorNeeded && sizes.inspector === 0 ? { ...sizes, inspector } : sizes;
}

/** The width of the application's full drawing with a separator, and the least that the editor keeps, px. */
const APPLICATION_WIDTH = 1080;
const NARROWED_EDITOR = 288;

/** Returns the width of the editor beside the view Application. */
export function besideApplication(editor: number): number {
  return Math.min(editor, Math.max(NARROWED_EDITOR, window.innerWidth - APPLICATION_WIDTH));
}

/** Returns a listener that stores a panel's width. The width with which it appears is no choice. */
export function rememberResize(name: 'editor' | 'inspector'): PanelProps['onResize'] {
  return ({ inPixels }, _id, before) => {
    if (before && Math.abs(before.inPixels - inPixels) >= 1)
      rememberedSizes.write({ [name]: inPixels });
  };
}
