import type { ClusterConfig, Preset } from '../../engine/api/ClusterConfig.ts';
import type { KeyframeAt } from './Branch.ts';
import { GAP_STEPS, thinned, withPresetKeyframe } from './thinned.ts';

/** When a run makes keyframes, and which of them it keeps. */
export interface KeyframePolicy {
  /** Returns the number of steps between periodic keyframes. */
  gap(processes: number): number;
  /**
   * Whether keyframes follow the user, because there are few: they are also made during a replay,
   * before a change and before the target of a seek, and other branches keep only their first.
   */
  readonly followsUser: boolean;
  /** Whether a run's record contains keyframes. Without them the run is opened again and replayed. */
  readonly recorded: boolean;
  /** Adds a keyframe and drops those beyond the budget. `changedAt` is the time of the last change. */
  add(old: readonly KeyframeAt[], made: KeyframeAt, changedAt: number): readonly KeyframeAt[];
}

/**
 * Returns the number of steps between keyframes. It grows with the number of processes, because
 * each process that takes a step in between is copied once.
 */
function keyframeSteps(processes: number): number {
  return Math.min(GAP_STEPS, Math.max(20_000, 6 * processes));
}

const DENSE: KeyframePolicy = {
  gap: keyframeSteps,
  followsUser: false,
  recorded: true,
  add: (old, made) => thinned([...old, made]),
};

/** Steps that a node of an idle preset takes in about half a minute. */
const STEPS_A_NODE = 120;

function sparse(preset: Preset): KeyframePolicy {
  return {
    gap: () => Math.max(GAP_STEPS, STEPS_A_NODE * preset.nodes),
    followsUser: true,
    recorded: false,
    add: (old, made, changedAt) => withPresetKeyframe(old, made, preset, changedAt),
  };
}

/** Returns the policy of a cluster. A preset has few keyframes, because each is large. */
export function keyframePolicy({ preset }: ClusterConfig): KeyframePolicy {
  return preset ? sparse(preset) : DENSE;
}
