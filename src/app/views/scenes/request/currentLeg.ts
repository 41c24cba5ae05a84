import type { Screen } from '../../../base/screen/Screen.ts';
import { uniqueBeatNames } from '../../../base/stores/beatNames.ts';
import { useScene } from '../../../base/stores/sceneStore.ts';
import { useTraffic } from '../../traffic/view/trafficStore.ts';

/** Returns the fields for the leg of a request that Traffic shows. */
export function currentLeg({ leg, services }: Screen) {
  const { quick, later, series } = useTraffic.getState();
  const { owner, scene, beat } = useScene.getState();
  return {
    beat: owner === 'path' && scene && !quick ? uniqueBeatNames(scene.beats)[beat] : 'last',
    ...(leg === 'service' && { services, later, tally: series.size }),
  };
}
