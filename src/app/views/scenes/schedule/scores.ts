import type { Decision } from '../../../../engine/scheduler/Decision.ts';

/** What a plugin scores, in the words of our texts. */
const TOPICS = {
  NodeResourcesFit: 'room',
  NodeResourcesBalancedAllocation: 'balance',
  NodeAffinity: 'label',
  InterPodAffinity: 'near',
  PodTopologySpread: 'spread',
  TaintToleration: 'taint',
  ImageLocality: 'image',
  VolumeBinding: 'volume',
} as const;
type Topic = (typeof TOPICS)[keyof typeof TOPICS] | 'away' | 'packing' | 'other';

/** A node's points from a plugin that does not give all nodes the same. */
export interface ScoreRow {
  readonly plugin: string;
  readonly topic: Topic;
  readonly weight: number;
  /** The normalized score times the weight. */
  readonly points: number;
  /** The winner's points minus the runner-up's; on another node, its points minus the winner's. */
  readonly lead: number;
  /** No other node has as many points. */
  readonly isHighest: boolean;
}

/** A node's total, split into its rows and the points that all nodes get. */
export interface Score {
  readonly total: number;
  /** In the same order on every node: the winner's largest lead first. */
  readonly rows: readonly ScoreRow[];
  readonly same: number;
  /** As that of a row, for the total; 0 in a tie. */
  readonly lead: number;
  /** The winner's largest lead, or another node's largest deficit. A tie has none. */
  readonly reason: ScoreRow | undefined;
}

function topicOf({ plugin, raw }: Decision['scores'][number], packs: boolean): Topic {
  const topic = plugin in TOPICS ? TOPICS[plugin as keyof typeof TOPICS] : 'other';
  if (topic === 'near' && raw.every((weights) => weights <= 0)) return 'away';
  return topic === 'room' && packs ? 'packing' : topic;
}

/** Splits the totals of a decision. `ranking` has indices of its feasible nodes, the winner's first. */
export function scoresOf(decision: Decision, ranking: readonly number[], packs: boolean): Score[] {
  const [winner = 0, runnerUp] = ranking;
  if (runnerUp === undefined) return [];
  const columns = decision.scores.map((column) => {
    const all = column.normalized.map((score) => score * column.weight);
    const [highest = 0, second = 0] = all.toSorted((x, y) => y - x);
    const [lead, range] = [all[winner]! - all[runnerUp]!, highest - Math.min(...all)];
    return { ...column, topic: topicOf(column, packs), all, second, lead, range };
  });
  const differing = columns
    .filter((c) => c.range > 0)
    .sort((x, y) => y.lead - x.lead || y.range - x.range);
  const same = columns.reduce((sum, c) => (c.range > 0 ? sum : sum + c.all[0]!), 0);
  return decision.total.map((total, i) => {
    const rival = i === winner ? runnerUp : winner;
    const rows = differing.map(({ plugin, topic, weight, all, second }) => {
      const points = all[i]!;
      return {
        plugin,
        topic,
        weight,
        points,
        lead: points - all[rival]!,
        isHighest: points > second,
      };
    });
    const lead = total - decision.total[rival]!;
    const [reason] = lead === 0 ? [] : rows.toSorted((x, y) => (y.lead - x.lead) * lead);
    return { total, rows, same, lead, reason };
  });
}

/** Returns the name of a winner's reason. A third node may have more room, and lose on other points. */
export function winningReason({ topic, isHighest }: ScoreRow): Topic | 'mostRoom' {
  return topic === 'room' && isHighest ? 'mostRoom' : topic;
}
