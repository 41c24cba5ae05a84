import { select, setLinkedShow, showView } from '../../../base/stores/viewStore.ts';
import { setOpenedPod } from '../applicationStore.ts';

/** Shows the inside of a Pod, from any view. The inspector closes to make room. */
export function openPod(key: string): void {
  setOpenedPod(key);
  select('');
  setLinkedShow(key);
  showView('application');
}

/** Returns from an opened Pod to the diagram. */
export function closePod(): void {
  setOpenedPod('');
  setLinkedShow('');
}
