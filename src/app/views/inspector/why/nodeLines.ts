import type { WhyAnswer } from '../../../../protocol/answers.ts';

/** A node with its one-line result from the table. */
export interface NodeLine {
  readonly node: string;
  readonly zone: string;
  readonly total: number | undefined;
  /** Its first refusal; '' when it fits. */
  readonly reason: string;
}

function totalsOf(a: WhyAnswer, time: 'then' | 'now'): ReadonlyMap<string, number | undefined> {
  const { decision: d, table: t } = a;
  if (time === 'then' && d) return new Map(d.feasible.map((n, i) => [n, d.total[i]]));
  return new Map(t?.feasible.map((n, i) => [t.nodes[n]!, t.total[i]]));
}

function reasonsOf(a: WhyAnswer, time: 'then' | 'now'): ReadonlyMap<string, string> {
  const { decision: d, table: t } = a;
  if (time === 'then' && d) {
    const own = d.refused.flatMap(({ status, nodes }) =>
      nodes.map((n) => [n, status.reasons.join(', ')] as const),
    );
    return new Map(own);
  }
  return new Map(t?.first.map((s, i) => [t.nodes[i]!, s?.reasons.join(', ') ?? '']));
}

/** Returns all nodes: those that fit by their totals, then those that are refused. */
export function nodeLines(a: WhyAnswer, time: 'then' | 'now'): readonly NodeLine[] {
  const totals = totalsOf(a, time);
  const reasons = reasonsOf(a, time);
  const otherwise = time === 'then' ? a.decision?.otherwise?.reasons.join(', ') : undefined;
  const lines = (a.table?.nodes ?? []).map((node, i) => ({
    node,
    zone: a.zones[i] ?? '',
    total: totals.get(node),
    reason: totals.has(node) ? '' : (reasons.get(node) ?? otherwise ?? '–'),
  }));
  const rank = (l: NodeLine): number => (l.reason === '' ? (l.total ?? 0) : -1);
  return lines.toSorted((x, y) => rank(y) - rank(x) || (x.node < y.node ? -1 : 1));
}
