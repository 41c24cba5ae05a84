import type { GroupProps } from 'react-resizable-panels';
import { withType } from '../../base/kit/typeScale.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { rememberedSizes } from './rememberedSizes.ts';

/** Height of the dock when it shows only its tabs, px. */
export const DOCK_FOLDED = 36;

function fittingWidths(): readonly [editor: number, inspector: number] {
  const { innerWidth: width } = window;
  return width <= 1100 ? [300, 240] : width <= 1300 ? [360, 284] : [withType(400), withType(328)];
}

/** Returns the sizes with which the panels appear: the visitor's own, or those that fit the window. */
export function firstSizes({ inspectorNeeded = false } = {}) {
  const [editor, inspector] = fittingWidths();
  const { details } = useView.getState();
  const dock = details && window.innerHeight > 760 ? withType(172) : DOCK_FOLDED;
  const sizes = { editor, inspector, dock, ...rememberedSizes.read() };
  return inspectorNeeded && sizes.inspector === 0 ? { ...sizes, inspector } : sizes;
}

/** Gives an editor that was dragged shut its first width again. Returns the editor's width. */
export function reopenEditor(): number {
  if (firstSizes().editor === 0) rememberedSizes.write({ editor: fittingWidths()[0] });
  return firstSizes().editor;
}

/** Returns the editor's width. It does not depend on the text, because Apply would move with it. */
export function editorWidth(): number {
  return firstSizes().editor;
}

/** The width of a terminal with 100 characters in its large type, px. */
const TERMINAL_WIDTH = 866;

/** Returns the width of the column with the map in the job Type. */
export function columnWidth(): number {
  const left = window.innerWidth - withType(TERMINAL_WIDTH);
  return rememberedSizes.read().column ?? Math.max(400, Math.min(500, left));
}

const SEPARATOR = 1;

/** Returns the listener of the group with this id. It stores a width that the user has dragged. */
export function rememberWidth(
  name: 'editor' | 'column' | 'inspector',
  group: string,
): GroupProps['onLayoutChanged'] {
  return ({ [name]: percent }, { isUserInteraction }) => {
    if (!isUserInteraction || percent === undefined) return;
    const width = document.getElementById(group)!.clientWidth - SEPARATOR;
    rememberedSizes.write({ [name]: Math.round((percent * width) / 100) });
  };
}
