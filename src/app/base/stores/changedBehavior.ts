import { create } from 'zustand';
import type { ChangedBehavior } from '../../../protocol/earlierWork.ts';
import { useContextOf } from './contextStore.ts';

type Note = ChangedBehavior & { readonly profile: string };

/** What may behave differently in the work of an earlier release, and the profile that has its cluster. */
export const useChangedBehavior = create<Note | undefined>(() => undefined);

/** Shows the note about converted work, or closes it. */
export function showChangedBehavior(
  changed: ChangedBehavior | undefined,
  profile = useContextOf.getState().profile,
): void {
  useChangedBehavior.setState(changed && { ...changed, profile }, true);
}
