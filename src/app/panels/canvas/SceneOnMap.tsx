import type { Layout } from '../../base/graph/layout.ts';
import { useScene } from '../../base/stores/sceneStore.ts';

/** Renders the open scene on the map, if it plays there. */
export function SceneOnMap({ layout }: { layout: Layout }) {
  const { scene, beat } = useScene();
  return scene?.OnMap ? <scene.OnMap l={layout} beat={beat} /> : null;
}
