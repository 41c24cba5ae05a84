import { readRequest } from './readRequest.ts';
import { NO_TALLY, tallied } from '../../traffic/path/tally.ts';
import { readRequests, requestValues } from '../../../base/picture/readAction.ts';
import { sceneEntry } from '../sceneDefinition.ts';
import { SCENES } from '../registry.ts';
import { currentLeg } from './currentLeg.ts';

/** The path of the action's first request that a Pod failed, or else of its last one. All are counted. */
export const entry = sceneEntry(SCENES.request, {
  texts: ['path'],
  current: currentLeg,
  async read(source) {
    const { services, later, tally = Infinity } = source.picture;
    const requests = (await readRequests(source)).slice(-tally);
    const shown = await readRequest(source.order, requests, { services, later });
    return (
      shown && {
        ...shown,
        setting: shown.request.setting,
        tally: requests.reduce(tallied, NO_TALLY),
        values: requestValues(requests),
      }
    );
  },
  beats: ({ beats }) => beats,
  values: ({ values }) => values,
  drawing: async () => (await import('../../traffic/path/RunPath.tsx')).RunPath,
});
