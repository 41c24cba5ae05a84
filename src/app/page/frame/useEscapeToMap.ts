import { useEffect } from 'react';
import { useScene } from '../../base/stores/sceneStore.ts';
import { returnToMap, useView } from '../../base/stores/viewStore.ts';

/** Widgets that use Escape themselves. */
const OWN_ESCAPE =
  '[role=menu], [role=dialog], .editor, select, input:not([type=radio], [type=checkbox])';

/** Lets Escape close the panel in place of the map, unless it closes a scene or a dialog. */
export function useEscapeToMap(): void {
  useEffect(() => {
    const press = ({ key, target }: KeyboardEvent): void => {
      const { inPlace } = useView.getState();
      if (key !== 'Escape' || !inPlace || (target as Element).closest?.(OWN_ESCAPE)) return;
      if (document.querySelector('[role=dialog]')) return;
      if (inPlace === 'controlplane' && useScene.getState().scene) return;
      returnToMap();
    };
    // Before the listener that closes a scene.
    window.addEventListener('keydown', press, true);
    return () => window.removeEventListener('keydown', press, true);
  }, []);
}
