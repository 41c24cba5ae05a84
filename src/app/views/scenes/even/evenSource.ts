import { codeOf, sceneSource } from '../SceneEntry.ts';
import { evenFor } from './evenFor.ts';

/** The comparison of an even number of members with the odd number below it. */
export const evenSource = sceneSource(codeOf('even'), async (order) => {
  const { members } = await order({ ask: 'controlPlane' });
  return order({ ask: 'losses', even: evenFor(members.length) });
});
