import { create } from 'zustand';

/** Is true while a part of the page is copied for a picture. */
export const useIsSaving = create(() => false);

/** Takes the controls from every `Saveable`, or gives them back. */
export function setSaving(isSaving: boolean): void {
  useIsSaving.setState(isSaving, true);
}
