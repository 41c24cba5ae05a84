import type { Scene } from '../../../base/stores/Scene.ts';
import { RolloutPicture } from '../../application/rollout/picture/RolloutPicture.tsx';
import { rolloutBeat } from '../../application/rollout/rolloutBeat.ts';
import type { Rollout } from '../../../../protocol/rollout.ts';

/** Returns one beat with a workload's rollout at this moment. */
export function rolloutScene({ rollout, stuck }: { rollout: Rollout; stuck: boolean }): Scene {
  return {
    kind: 'rollout',
    beats: [rolloutBeat(rollout, stuck)],
    Large: function RolloutSlide() {
      return <RolloutPicture {...{ rollout, stuck }} />;
    },
  };
}
