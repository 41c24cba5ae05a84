import { useCluster } from '../../base/stores/clusterStore.ts';
import { useLeftSlide } from '../../base/stores/lectureStore.ts';
import { useScene } from '../../base/stores/sceneStore.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { hasGuests } from '../../panels/canvas/shownPods.ts';

/** Returns whether a live demo leaves out the control plane, as its slide did. Details or a failure brings it back. */
export function useDemoOfWorkers(): boolean {
  const { isOfWorkers } = useLeftSlide();
  const details = useView((s) => s.details);
  const isInScene = useScene(
    ({ scene }) => scene?.OnMap !== undefined && scene.kind !== 'schedule',
  );
  const isNeeded = useCluster(
    (s) =>
      hasGuests(s) ||
      Object.values(s.components).some(
        ({ machine, state }) => state === 'down' && s.nodes[machine]?.controlPlane,
      ),
  );
  return isOfWorkers && !details && !isInScene && !isNeeded;
}
