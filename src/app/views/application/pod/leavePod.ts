import { useApplication } from '../applicationStore.ts';
import { goTo } from '../diagram/presses.ts';
import { closePod } from './openPod.ts';

/** Returns to the diagram, with the focus on the Pod that was open. */
export function leavePod(): void {
  goTo(useApplication.getState().pod);
  closePod();
}
