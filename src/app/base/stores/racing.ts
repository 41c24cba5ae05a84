import { create } from 'zustand';

/** Whether the view Traffic shows the race instead of the path. */
export const useRacing = create(() => false);
