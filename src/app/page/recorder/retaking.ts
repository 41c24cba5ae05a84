import { create } from 'zustand';
import { isOpen, whenOpenItem } from '../../base/item/itemStore.ts';

/** The id of the slide that is being retaken from its own moment, and whether the page has reached it. */
export const useRetaking = create(() => ({ id: '', isReady: false }));

/** Makes the live use that `goLive` begins a retake of a slide. */
export async function beginRetake(id: string, goLive: () => Promise<void>): Promise<void> {
  useRetaking.setState({ id, isReady: false });
  await goLive();
  // The teacher can leave, or turn to another slide, while the cluster is being prepared.
  if (!isOpen('liveUse')) return useRetaking.setState({ id: '' });
  useRetaking.setState({ isReady: true });
  void whenOpenItem(({ isLive }) => !isLive).then(() => useRetaking.setState({ id: '' }));
}
