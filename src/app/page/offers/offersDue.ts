import { create } from 'zustand';

/** Whether a guide has something to show on the map. */
export const useOffersDue = create<boolean>(() => false);

/** Records whether a guide has something to show on the map. */
export function setOffersDue(isDue: boolean): void {
  useOffersDue.setState(isDue, true);
}
