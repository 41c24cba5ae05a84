import { codeOf, sceneSource } from '../SceneEntry.ts';

/** Returns the even number of members that the scene shows for a cluster of `members`. */
export function evenFor(members: number): number {
  return members % 2 === 0 && members <= 6 ? members : 4;
}

/** The comparison of an even number of members with the odd number below it. */
export const evenSource = sceneSource(codeOf('even'), async (order) => {
  const { members } = await order({ ask: 'controlPlane' });
  return order({ ask: 'losses', even: evenFor(members.length) });
});
