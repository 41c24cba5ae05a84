import { readLeg } from '../request/readRequest.ts';
import { nameSteps } from '../../traffic/legs/name/nameSteps.ts';
import { sceneEntry } from '../sceneDefinition.ts';
import { SCENES } from '../registry.ts';
import { currentLeg } from '../request/currentLeg.ts';

/** The DNS lookup of the action's last request. */
export const entry = sceneEntry(SCENES.lookup, {
  texts: ['path', 'legs'],
  current: currentLeg,
  read: ({ order, firstRow }) => readLeg(order, 'name', firstRow),
  beats: (request) => nameSteps(request.lookup!).map(({ beat }) => beat),
  drawing: async () => (await import('../request/drawingOfLeg.tsx')).drawingOfLeg('name'),
});
