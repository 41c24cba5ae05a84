import { readLeg } from '../request/readRequest.ts';
import { nameSteps } from '../../traffic/legs/name/nameSteps.ts';
import { currentLeg } from '../request/currentLeg.ts';
import { codeOf, sceneSource } from '../SceneEntry.ts';
import { defineScene } from '../sceneDefinition.ts';

/** The DNS lookup of the action's last request. */
export const entry = defineScene({
  view: 'traffic',
  leg: 'name',
  texts: ['path', 'legs'],
  current: currentLeg,
  find: () => sceneSource(codeOf('lookup'), (order) => readLeg(order, 'name')),
  read: ({ order, firstRow }) => readLeg(order, 'name', firstRow),
  beats: (request) => nameSteps(request.lookup!).map(({ beat }) => beat),
  drawing: async () => (await import('../request/drawingOfLeg.tsx')).drawingOfLeg('name'),
});
