import { readRequest } from './readRequest.ts';
import { NO_TALLY, tallied } from '../../traffic/path/tally.ts';
import { readRequests, requestValues } from '../../../base/picture/readAction.ts';
import { defineScene } from '../sceneDefinition.ts';
import { codeOf, sceneSource } from '../SceneEntry.ts';
import { currentLeg } from './currentLeg.ts';

/** The path of the action's first request that a Pod failed, or else of its last one. A run counts all. */
export const entry = defineScene({
  view: 'traffic',
  texts: ['path'],
  current: currentLeg,
  find: ({ requests, path }) =>
    sceneSource(codeOf('request'), (order) => readRequest(order, requests, path)),
  async read(source) {
    const { services, later, tally = Infinity } = source.picture;
    const requests = (await readRequests(source)).slice(-tally);
    const shown = await readRequest(source.order, requests, { services, later });
    return (
      shown && {
        ...shown,
        tally: requests.reduce(tallied, NO_TALLY),
        values: requestValues(requests),
      }
    );
  },
  beats: ({ beats }) => beats,
  values: ({ values }) => values,
  drawing: async () => (await import('../../traffic/path/RunPath.tsx')).RunPath,
});
