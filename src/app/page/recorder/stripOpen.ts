import { create } from 'zustand';
import { storage } from '../../base/kit/storage.ts';

const KEY = 'kubarium.slideStrip';

/** Whether the strip of recorded slides is shown. */
export const useStripOpen = create(() => storage.read(KEY) === '1');

/** Shows or hides the strip, also for later visits. */
export function setStripOpen(isOpen: boolean): void {
  useStripOpen.setState(isOpen, true);
  storage.write(KEY, isOpen ? '1' : '0');
}
