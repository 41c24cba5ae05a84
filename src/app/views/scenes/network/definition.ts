import { readLeg } from '../request/readRequest.ts';
import { networkSteps } from '../../traffic/legs/network/networkSteps.ts';
import { sceneEntry } from '../sceneDefinition.ts';
import { SCENES } from '../registry.ts';
import { currentLeg } from '../request/currentLeg.ts';

/** The interfaces that the action's last request passes. */
export const entry = sceneEntry(SCENES.network, {
  texts: ['path', 'legs'],
  current: currentLeg,
  read: ({ order, firstRow }) => readLeg(order, 'network', firstRow),
  beats: (request) => networkSteps(request).map(({ beat }) => beat),
  drawing: async () => (await import('../request/drawingOfLeg.tsx')).drawingOfLeg('network'),
});
