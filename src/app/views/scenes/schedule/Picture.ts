import type { Finding } from '../../../../engine/scheduler/why/Finding.ts';
import type { DecisionView, NodeAtDecision, ShownPod } from '../../../../protocol/scheduling.ts';

/** A plugin's part of a node's total. */
export interface Bar {
  readonly plugin: string;
  readonly weight: number;
  /** The normalized score times the weight. */
  readonly points: number;
}

/** What is drawn on one node. */
export interface NodeResult extends NodeAtDecision {
  /** `unseen`: the scheduler had found enough nodes before it came to this one. */
  readonly verdict: 'refused' | 'fits' | 'unseen';
  /** From the bottom up, in the same order on every node. Zeros are left out. */
  readonly bars: readonly Bar[];
  /** Undefined if the node was not scored. */
  readonly total: number | undefined;
  readonly victims: readonly ShownPod[];
}

/** One decision, as the scene draws it. */
export interface Picture {
  readonly pod: ShownPod;
  readonly uid: string;
  /** The machine of the scheduler that holds the Lease. */
  readonly scheduler: string;
  readonly nodes: readonly NodeResult[];
  /** The nodes that fit: the winner first, then by total. */
  readonly ranked: readonly NodeResult[];
  readonly winner: NodeResult | undefined;
  /** The nodes among which the winner was drawn; empty without a tie. */
  readonly tied: readonly string[];
  readonly requestFields: readonly string[];
}

const byName = new Intl.Collator('en', { numeric: true }).compare;

/** Maps a decision to what is drawn. */
export function pictureOf(view: DecisionView): Picture {
  const { decision: d, pod, uid, scheduler, requestFields } = view;
  const indexOf = new Map(d?.feasible.map((name, i) => [name, i]));
  const columns = (d?.scores ?? [])
    .map((s) => ({ ...s, most: s.weight * Math.max(...s.normalized) }))
    .sort((x, y) => y.most - x.most);
  const resultOf = (node: NodeAtDecision): NodeResult => {
    const i = indexOf.get(node.name);
    const victims = node.name === d?.preemption?.nominated ? view.victims : [];
    if (i === undefined) {
      const verdict = node.refusal ? 'refused' : 'unseen';
      return { ...node, verdict, bars: [], total: undefined, victims };
    }
    const bars = columns
      .map(({ plugin, weight, normalized }) => ({
        plugin,
        weight,
        points: normalized[i]! * weight,
      }))
      .filter((bar) => bar.points > 0);
    return { ...node, verdict: 'fits', bars, total: d?.total[i], victims };
  };
  const nodes = view.nodes.map(resultOf).sort((x, y) => byName(x.name, y.name));
  const winner = nodes.find((n) => n.name === d?.node);
  const ranked = nodes
    .filter((n) => n.verdict === 'fits')
    .sort((x, y) => Number(y === winner) - Number(x === winner) || (y.total ?? 0) - (x.total ?? 0));
  const tied = (d?.tie?.of ?? []).toSorted(byName);
  return { pod, uid, scheduler, nodes, ranked, winner, tied, requestFields };
}

/** Returns by how much a request exceeds what is free; 0 for other refusals. */
export function shortfall(finding: Finding | undefined): number {
  const a = finding?.kind === 'resources' ? finding.amounts : undefined;
  return a ? a.taken + a.asks - a.has : 0;
}

/** Returns whether a node is refused for the taint that every control-plane node has. */
export function isReserved({ kind, subject }: Finding): boolean {
  return kind === 'taint' && subject.startsWith('node-role.kubernetes.io/control-plane');
}

/** Nodes with the same verdict for the same reason. */
export interface NodeGroup {
  readonly key: string;
  /** The node that is nearest to fitting comes first. */
  readonly nodes: readonly NodeResult[];
}

/** Groups nodes by reason: refusals with the largest group first, then the other verdicts. */
export function groupsOf({ nodes }: Picture): readonly NodeGroup[] {
  const groups = new Map<string, NodeResult[]>();
  for (const node of nodes) {
    const { status, finding } = node.refusal ?? {};
    const key = [node.verdict, status?.reasons, finding?.kind, finding?.subject].join(' ');
    const group = groups.get(key);
    if (group) group.push(node);
    else groups.set(key, [node]);
  }
  const rank = ([n]: readonly NodeResult[]) => ['refused', 'fits', 'unseen'].indexOf(n!.verdict);
  const gap = (n: NodeResult): number =>
    n.victims.length > 0 ? -1 : shortfall(n.refusal?.finding);
  return [...groups]
    .map(([key, own]) => ({ key, nodes: own.sort((x, y) => gap(x) - gap(y)) }))
    .sort((x, y) => rank(x.nodes) - rank(y.nodes) || y.nodes.length - x.nodes.length);
}
