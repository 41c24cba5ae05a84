import { readLeg } from '../request/readRequest.ts';
import { networkSteps } from '../../traffic/legs/network/networkSteps.ts';
import { currentLeg } from '../request/currentLeg.ts';
import { codeOf, sceneSource } from '../SceneEntry.ts';
import { defineScene } from '../sceneDefinition.ts';

/** The interfaces that the action's last request passes. */
export const entry = defineScene({
  view: 'traffic',
  leg: 'network',
  texts: ['path', 'legs'],
  current: currentLeg,
  find: () => sceneSource(codeOf('network'), (order) => readLeg(order, 'network')),
  read: ({ order, firstRow }) => readLeg(order, 'network', firstRow),
  beats: (request) => networkSteps(request).map(({ beat }) => beat),
  drawing: async () => (await import('../request/drawingOfLeg.tsx')).drawingOfLeg('network'),
});
