import type { Finding } from '../../../../engine/scheduler/why/Finding.ts';
import type { DecisionView, NodeAtDecision, ShownPod } from '../../../../protocol/scheduling.ts';
import { rankingOf } from '../../../../protocol/scheduling.ts';
import { groupedBy } from '../../../../engine/sim/groupedBy.ts';
import type { Score } from './scores.ts';
import { scoresOf } from './scores.ts';

/** What is drawn on one node. */
export interface NodeResult extends NodeAtDecision {
  /** `unseen`: the scheduler had found enough nodes before it came to this one. */
  readonly verdict: 'refused' | 'fits' | 'unseen';
  /** Undefined if the node was not scored. */
  readonly score: Score | undefined;
  readonly victims: readonly ShownPod[];
}

/** One decision, as the scene draws it. */
export interface Picture extends Omit<DecisionView, 'decision' | 'victims' | 'packs'> {
  readonly nodes: readonly NodeResult[];
  /** The nodes that fit: the winner first, then by total. */
  readonly ranked: readonly NodeResult[];
  readonly winner: NodeResult | undefined;
}

const byName = new Intl.Collator('en', { numeric: true }).compare;

/** Maps a decision to what is drawn. */
export function pictureOf({ decision, victims, packs, ...view }: DecisionView): Picture {
  const { feasible = [], node: chosen, preemption } = decision ?? {};
  const ranking = decision ? rankingOf(decision) : [];
  const scores = decision ? scoresOf(decision, ranking, packs) : [];
  const scoreOf = new Map(feasible.map((name, i) => [name, scores[i]]));
  const resultOf = (node: NodeAtDecision): NodeResult => ({
    ...node,
    verdict: scoreOf.has(node.name) ? 'fits' : node.refusal ? 'refused' : 'unseen',
    score: scoreOf.get(node.name),
    victims: node.name === preemption?.nominated ? victims : [],
  });
  const results = new Map(view.nodes.map((node) => [node.name, resultOf(node)]));
  const nodes = [...results.values()].sort((x, y) => byName(x.name, y.name));
  const ranked = ranking.flatMap((i) => results.get(feasible[i]!) ?? []);
  return { ...view, nodes, ranked, winner: results.get(chosen ?? '') };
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

/** Returns a node that fits only because the Pod tolerates its taint. */
export function toleratedNode({ ranked }: Picture): NodeResult | undefined {
  return ranked.find(({ facts }) => facts?.tolerated.length);
}

/** Returns whether the Pod's manifest says anything about its place. */
export function hasRule(picture: Picture): boolean {
  const { requires, prefers } = picture;
  return requires.length + prefers.length > 0 || toleratedNode(picture) !== undefined;
}

/** Returns why the node that got the first replica is ruled out for the second, if it is. */
export function laterRefusal(first: Picture, second: Picture): Finding<ShownPod> | undefined {
  return second.nodes.find((n) => n.name === first.winner?.name)?.refusal?.finding;
}

/** Nodes with the same verdict for the same reason. */
export interface NodeGroup {
  readonly key: string;
  /** The node that is nearest to fitting comes first. */
  readonly nodes: readonly NodeResult[];
}

/** Groups nodes by reason: refusals with the largest group first, then the other verdicts. */
export function groupsOf({ nodes }: Pick<Picture, 'nodes'>): readonly NodeGroup[] {
  const groups = groupedBy(nodes, ({ verdict, refusal }) => {
    const { status, finding } = refusal ?? {};
    return [verdict, status?.reasons, finding?.kind, finding?.subject].join(' ');
  });
  const rank = ([n]: readonly NodeResult[]) => ['refused', 'fits', 'unseen'].indexOf(n!.verdict);
  const gap = (n: NodeResult): number =>
    n.victims.length > 0 ? -1 : shortfall(n.refusal?.finding);
  return [...groups]
    .map(([key, own]) => ({ key, nodes: own.sort((x, y) => gap(x) - gap(y)) }))
    .sort((x, y) => rank(x.nodes) - rank(y.nodes) || y.nodes.length - x.nodes.length);
}
