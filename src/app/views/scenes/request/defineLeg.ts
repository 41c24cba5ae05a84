import { createElement } from 'react';
import type { WholeRequest } from '../../../../protocol/wholeRequest.ts';
import type { Beat } from '../../../base/stores/Scene.ts';
import { defineScene } from '../sceneDefinition.ts';
import { codeOf, sceneSource } from '../SceneEntry.ts';
import { readLeg } from './readRequest.ts';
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

/** Returns the definition of the leg before or after the Service, for the action's last request. */
export function defineLeg(
  leg: 'name' | 'network',
  beats: (request: WholeRequest) => readonly Beat[],
) {
  return defineScene({
    view: 'traffic',
    leg,
    current: currentLeg,
    find: () =>
      sceneSource(codeOf(leg === 'name' ? 'lookup' : leg), (order) => readLeg(order, leg)),
    read: ({ order, firstRow }) => readLeg(order, leg, firstRow),
    beats,
    async drawing() {
      const { Picture } = (await import('../../traffic/legs/legPictures.ts')).LEG_PICTURES[leg];
      return ({ facts, beat, choices }) =>
        createElement(Picture, { request: facts, beat, station: choices?.station });
    },
  });
}
