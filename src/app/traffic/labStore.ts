import { create } from 'zustand';

/** Parts of the lab. */
export type LabView = 'compare' | 'live' | 'load';

interface Lab {
  readonly view: LabView;
  /** It covers the map, editor and inspector. */
  readonly whole: boolean;
}

/** The lab's view state, preserved while another tab is open. */
export const useLab = create<Lab>(() => ({ view: 'compare', whole: true }));
