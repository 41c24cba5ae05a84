import { create } from 'zustand';
import type { TimeSettings } from '../../../protocol/timeSettings.ts';
import { useApplication } from './applicationStore.ts';

/** The reader's choices in Over time. */
export const useTimeSettings = create<TimeSettings>(() => ({
  row: '',
  lane: '',
  closeup: '',
  since: 0,
  table: false,
}));

/** Changes some of the choices. */
export function setTimeSettings(settings: Partial<TimeSettings>): void {
  useTimeSettings.setState(settings);
}

// The choices are about the Pods of one subject.
useApplication.subscribe(({ shows, subject }, was) => {
  if (shows !== was.shows || subject !== was.subject)
    setTimeSettings(useTimeSettings.getInitialState());
});
