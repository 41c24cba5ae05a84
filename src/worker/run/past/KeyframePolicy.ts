import type { ClusterCommand } from '../../../engine/api/ClusterCommand.ts';
import type { ClusterConfig, Preset } from '../../../engine/api/ClusterConfig.ts';
import { isChange } from '../../../protocol/isChange.ts';
import type { Stamp } from '../../../engine/api/ClusterCommand.ts';
import type { KeyframeAt } from './Branch.ts';
import { before } from './Branch.ts';
import { GAP_STEPS, KEPT_BYTES, thinned, withinBytes, withPresetKeyframe } from './thinned.ts';

/** When a run makes keyframes, and which of them it keeps. */
export interface KeyframePolicy {
  /** Returns the number of steps between periodic keyframes. */
  gap(processes: number): number;
  /** Whether periodic keyframes are also made during a replay. */
  readonly keepsInPast: boolean;
  /**
   * Whether to make an extra keyframe, before a change or before the target of a seek. `gaps` is the
   * number of steps since the last one, in units of `gap`.
   */
  wantsExtra(gaps: number): boolean;
  /** Whether a command waits for an extra keyframe, to which Undo can return. */
  preparesUndo(command: ClusterCommand): boolean;
  /** Whether a branch's keyframes make one at this moment unnecessary. */
  covers(keyframes: readonly KeyframeAt[], stamp: Stamp): boolean;
  /** Returns the keyframes that a branch keeps while another one is current. */
  ofOtherBranch(keyframes: readonly KeyframeAt[]): readonly KeyframeAt[];
  /** Whether a seek continues from the current moment when that is nearer than any keyframe. */
  readonly seeksFromNow: boolean;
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
  keepsInPast: false,
  wantsExtra: () => false,
  preparesUndo: () => false,
  covers: (keyframes, stamp) => keyframes.length > 0 && !before(keyframes.at(-1)!.stamp, stamp),
  ofOtherBranch: (keyframes) => withinBytes(keyframes, KEPT_BYTES.other),
  seeksFromNow: false,
  recorded: true,
  add: (old, made) => withinBytes(thinned([...old, made]), KEPT_BYTES.current),
};

/** Steps that a node of an idle preset takes in about half a minute. */
const STEPS_A_NODE = 120;

/** An extra keyframe is made only when it saves this share of the usual gap. */
const EXTRA_GAPS_MIN = 1 / 16;

/** Few keyframes, placed where the user goes: also during a replay, and before a change. */
function sparse(preset: Preset): KeyframePolicy {
  return {
    gap: () => Math.max(GAP_STEPS, STEPS_A_NODE * preset.nodes),
    keepsInPast: true,
    wantsExtra: (gaps) => gaps >= EXTRA_GAPS_MIN,
    preparesUndo: isChange,
    covers: (keyframes, stamp) =>
      keyframes.some((k) => !before(stamp, k.stamp) && !before(k.stamp, stamp)),
    ofOtherBranch: (keyframes) => keyframes.slice(0, 1),
    seeksFromNow: true,
    recorded: false,
    add: (old, made, changedAt) => withPresetKeyframe(old, made, preset, changedAt),
  };
}

/** Returns the policy of a cluster. A preset has few keyframes, because each is large. */
export function keyframePolicy({ preset }: ClusterConfig): KeyframePolicy {
  return preset ? sparse(preset) : DENSE;
}
