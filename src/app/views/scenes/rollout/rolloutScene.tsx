import type { SendOrder } from '../../../../protocol/orders.ts';
import type { Scene } from '../../../base/stores/Scene.ts';
import { readRollout } from './readRollout.ts';
import { RolloutPicture } from '../../application/rollout/picture/RolloutPicture.tsx';
import { rolloutBeat } from '../../application/rollout/rolloutBeat.ts';

/** Returns one beat with a workload's rollout at this moment. Without a key, it is the newest rollout. */
export async function rolloutScene(
  order: SendOrder,
  key: string | undefined,
): Promise<Scene | undefined> {
  const facts = await readRollout(order, key);
  if (!facts) return undefined;
  const { rollout, stuck } = facts;
  return {
    kind: 'rollout',
    beats: [rolloutBeat(rollout, stuck)],
    Large: function RolloutSlide() {
      return <RolloutPicture {...{ rollout, stuck }} />;
    },
  };
}
