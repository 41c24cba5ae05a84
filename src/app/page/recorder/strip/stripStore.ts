import { create } from 'zustand';

/** Where a menu opens, in the window's pixels. */
interface Corner {
  readonly x: number;
  readonly y: number;
}

/** What is open above the strip. The dialog and the slide's menu are about the selected slide. */
export type Overlay =
  | { readonly is: 'dialog'; readonly field?: 'title' | 'chapter' }
  | { readonly is: 'slideMenu'; readonly at: Corner }
  | { readonly is: 'insertMenu'; readonly at: Corner; readonly index: number }
  | { readonly is: 'picker'; readonly index: number | undefined }
  | { readonly is: 'imagePicker'; readonly index: number | undefined };

interface State {
  /** The id of the selected slide. */
  readonly selected: string | undefined;
  readonly overlay: Overlay | undefined;
  /** The selected slide takes the focus as soon as nothing is open above it. */
  readonly wantsFocus: boolean;
}

/** Where the teacher is in the strip. */
export const useStrip = create<State>(() => ({
  selected: undefined,
  overlay: undefined,
  wantsFocus: false,
}));

/** Selects a slide and scrolls to it. */
export function selectSlide(selected: string | undefined): void {
  useStrip.setState({ selected });
}

/** Selects a slide and gives it the focus. */
export function focusSlide(selected: string | undefined): void {
  useStrip.setState({ selected, wantsFocus: true });
}

/** Records that the selected slide has got the focus. */
export function settleFocus(): void {
  useStrip.setState({ wantsFocus: false });
}

/** Opens a dialog or a menu. The focus returns to the selected slide afterwards. */
export function openOverlay(overlay: Overlay, selected = useStrip.getState().selected): void {
  useStrip.setState({ overlay, selected, wantsFocus: true });
}

/** Closes an overlay, unless one of its entries has opened another one. */
export function closeOverlay(overlay = useStrip.getState().overlay): void {
  if (overlay === useStrip.getState().overlay) useStrip.setState({ overlay: undefined });
}
