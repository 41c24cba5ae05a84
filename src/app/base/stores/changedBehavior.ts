import { create } from 'zustand';
import type { ChangedBehavior } from '../../../protocol/earlierWork.ts';

/** What may behave differently in the work of an earlier release that was just opened. */
export const useChangedBehavior = create<ChangedBehavior | undefined>(() => undefined);

/** Shows the note about converted work, or closes it. */
export function showChangedBehavior(changed: ChangedBehavior | undefined): void {
  useChangedBehavior.setState(changed, true);
}
