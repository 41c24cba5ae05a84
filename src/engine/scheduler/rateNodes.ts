import type { CycleState } from './framework/CycleState.ts';
import type { Framework } from './framework/Framework.ts';
import type { NodeInfo } from './framework/NodeInfo.ts';
import type { PluginStatus } from './framework/PluginStatus.ts';
import type { PodInfo } from './framework/PodInfo.ts';
import type { PluginScores } from './framework/ScoreColumn.ts';

/** Scores of the feasible nodes, in their order. */
export interface Rating {
  readonly scores: readonly PluginScores[];
  /** Sum of the normalised scores × weights. */
  readonly total: readonly number[];
  /** Indices of the nodes with the highest total. */
  readonly best: readonly number[];
  readonly error?: PluginStatus;
}

/** Scores feasible nodes. Models: schedule_one.go prioritizeNodes */
export function rateNodes(
  f: Framework,
  cycle: CycleState,
  pod: PodInfo,
  nodes: readonly NodeInfo[],
): Rating {
  const error = f.runPreScore(cycle, pod, nodes);
  if (error) return { scores: [], total: [], best: [], error };
  const { scores, total } = f.runScore(cycle, pod, nodes);
  return { scores, total, best: indicesOfHighest(total) };
}

function indicesOfHighest(values: readonly number[]): number[] {
  let max = values[0]!;
  for (let i = 1; i < values.length; i++) if (values[i]! > max) max = values[i]!;
  const out: number[] = [];
  for (let i = 0; i < values.length; i++) if (values[i] === max) out.push(i);
  return out;
}
