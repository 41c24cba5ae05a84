import { useView } from './viewStore.ts';

/** Gives the focus to a button after the one that had it is gone. A clicker needs it on no button. */
export function passFocus(dataId: string, options?: FocusOptions): void {
  requestAnimationFrame(() => {
    if (document.activeElement !== document.body || useView.getState().presenting) return;
    document.querySelector<HTMLElement>(`[data-id="${dataId}"]`)?.focus(options);
  });
}
