import type { RecordedCommand, Stamp } from '../../../engine/api/ClusterCommand.ts';
import type { ClusterKeyframe } from '../../../engine/Cluster.ts';
import type { TraceMarks } from '../../../engine/sim/Trace.ts';
import type { SavedCalls } from '../../simulated/CallLog.ts';

/** A saved moment that can be restored. */
export interface KeyframeAt {
  readonly stamp: Stamp;
  readonly cluster: ClusterKeyframe;
  readonly marks: TraceMarks;
  /** The calls that were observed before it. A keyframe of another engine has none. */
  readonly calls?: SavedCalls | undefined;
  /** Number of commands before it. */
  readonly commands: number;
}

/** One history: its commands, and keyframes along it. */
export interface Branch {
  readonly id: number;
  readonly parent: number;
  readonly from: number;
  readonly commands: RecordedCommand[];
  keyframes: readonly KeyframeAt[];
  /** How far it was run. */
  until: Stamp;
}

/** Returns whether a moment comes before another one of the same branch. */
export function before(x: Stamp, y: Stamp): boolean {
  return x.step < y.step || x.at < y.at;
}
