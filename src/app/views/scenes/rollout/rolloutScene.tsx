import { session } from '../../../base/session/session.ts';
import type { Scene } from '../../../base/stores/Scene.ts';
import { isStuck } from '../../application/rollout/isStuck.ts';
import { RolloutPicture } from '../../application/rollout/picture/RolloutPicture.tsx';
import { rolloutBeat } from '../../application/rollout/rolloutBeat.ts';

/** Returns one beat with a workload's rollout at this moment. Without a key, it is the newest rollout. */
export async function rolloutScene(key: string | undefined): Promise<Scene | undefined> {
  const rollout = await session.order({ ask: 'rollout', key });
  if (!rollout) return undefined;
  const stuck = rollout.endedAt === 0 && isStuck(await session.order({ ask: 'problems' }), rollout);
  return {
    kind: 'rollout',
    beats: [rolloutBeat(rollout, stuck)],
    Large: function RolloutSlide() {
      return <RolloutPicture {...{ rollout, stuck }} />;
    },
  };
}
