import { create } from 'zustand';

/** A view's own sentence, which the caption shows while no story is being read; or ''. */
export const useRestingCaption = create<string>(() => '');

/** Sets the view's sentence; '' removes it. */
export function setRestingCaption(text: string): void {
  useRestingCaption.setState(text, true);
}
