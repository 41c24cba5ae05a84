import { create } from 'zustand';

/** A view's own sentence, which the caption shows while no story is being read; or ''. */
export const useRestingCaption = create<string>(() => '');
