import { readRequest } from './readRequest.ts';
import { NO_TALLY, tallied } from '../../traffic/path/tally.ts';
import { readRequests, requestValues } from '../../../base/picture/readAction.ts';
import { defineScene } from '../sceneDefinition.ts';
import { codeOf, sceneSource } from '../SceneEntry.ts';
import { currentLeg } from './defineLeg.ts';

/** The path of the action's first request that a Pod failed, or else of its last one. A run counts all. */
export const entry = defineScene({
  view: 'traffic',
  current: currentLeg,
  find: ({ story }) =>
    story &&
    sceneSource(codeOf('request'), async (order) =>
      readRequest(order, await order({ ask: 'requestPaths', root: story.root })),
    ),
  async read(source) {
    const { order, picture, history, action } = source;
    if (history) {
      const { requests = [] } = action;
      const asInView = picture.beat !== undefined || requests.length === 0;
      return readRequest(order, asInView ? history.requests : requests, picture, asInView);
    }
    const requests = (await readRequests(source)).slice(-(picture.tally ?? Infinity));
    const shown = await readRequest(order, requests, picture);
    return shown && { ...shown, counted: requests, tally: requests.reduce(tallied, NO_TALLY) };
  },
  beats: ({ beats }) => beats,
  values: ({ counted }) => requestValues(counted),
  subjectView: ({ setting: { service, node } }) => ({
    view: 'rules',
    select: `Service/${service.namespace}/${service.name}`,
    choices: { node: node.name, tab: 'rules' },
  }),
  drawing: async () => (await import('../../traffic/path/RunPath.tsx')).RunPath,
});
