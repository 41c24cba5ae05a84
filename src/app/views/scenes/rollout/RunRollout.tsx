import { RolloutChart } from '../../application/rollout/picture/RolloutChart.tsx';
import { RolloutPicture } from '../../application/rollout/picture/RolloutPicture.tsx';
import { untilColumn } from '../../application/rollout/untilColumn.ts';
import type { SceneProps } from '../../../base/picture/SceneFacts.ts';
import type { RolloutFacts } from './readRollout.ts';
import { isUnbounded } from '../../../base/draw/Place.ts';

/** The ReplicaSets fit above the chart in a box of this height, px. */
const WHOLE_FROM = 400;

/** A rollout up to one of its changes. A single run ends with its ReplicaSets, if there is room. */
export function RunRollout({ facts, beat, run }: SceneProps<RolloutFacts>) {
  if (!run) return <RolloutPicture {...facts} />;
  const { other, place } = run;
  const rollout = untilColumn(facts.rollout, beat);
  if (rollout === facts.rollout && !other && !isUnbounded(place) && place.box.height >= WHOLE_FROM)
    return <RolloutPicture {...facts} />;
  return (
    <RolloutChart
      rollout={rollout}
      leastRows={other ? other.rollout.wanted + other.rollout.surge : 1}
    />
  );
}
