import { useScene } from '../../base/stores/sceneStore.ts';
import { useView } from '../../base/stores/viewStore.ts';

/** Returns whether the view Application is open and no panel hides it. */
export function useApplicationInSight(): boolean {
  const isHidden = useScene((s) => s.owner === 'panel');
  return useView((s) => s.view === 'application') && !isHidden;
}
