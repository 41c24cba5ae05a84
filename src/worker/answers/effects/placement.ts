import type { Node, Taint } from '../../../engine/api/core/node/fields.ts';
import type { Pod, Toleration } from '../../../engine/api/core/pod/fields.ts';
import { matchesNode } from '../../../engine/api/helpers/nodeAffinity.ts';
import { isCondition, taintSpec } from '../../../engine/api/helpers/taintSpec.ts';
import { untoleratedTaint } from '../../../engine/api/helpers/tolerates.ts';
import type { Ruled, RulingOf } from '../../../protocol/effects.ts';
import { objectKey } from '../../read/StoredObjects.ts';

/** A ruling lists at most this many nodes. */
export const NODES_MAX = 12;

const CONTROL_PLANE = 'node-role.kubernetes.io/control-plane';

/** A Pod that the scheduler has compared with nodes. */
export interface Placing {
  readonly pod: Pod;
  readonly subject: Ruled;
  readonly nodes: readonly Node[];
  /** The names of the nodes that its workload's Pods have got; none if it fits nowhere. */
  readonly chosen: ReadonlySet<string>;
}

/** Returns the nodes that the Pod could be meant for, the chosen ones first. */
export function candidatesOf({ pod, nodes, chosen }: Omit<Placing, 'subject'>): readonly Node[] {
  const isChosen = (node: Node): boolean => chosen.has(node.metadata?.name ?? '');
  const isMeant = (node: Node): boolean =>
    !node.spec?.taints?.some(({ key }) => key === CONTROL_PLANE) ||
    (pod.spec?.nodeSelector?.[CONTROL_PLANE] !== undefined && matchesNode(pod.spec, node));
  const meant = [
    ...nodes.filter(isChosen),
    ...nodes.filter((one) => !isChosen(one) && isMeant(one)),
  ];
  return meant.length > 0 ? meant : nodes;
}

/** Returns the parts of a ruling that are alike for all rules about nodes, or undefined if all nodes pass. */
function judged<Facts extends { readonly passes: boolean }>(
  placing: Placing,
  judge: (node: Node) => Facts,
) {
  const all = candidatesOf(placing).map((node) => ({
    node: objectKey(node),
    isChosen: placing.chosen.has(node.metadata?.name ?? ''),
    ...judge(node),
  }));
  const refusing = all.find(({ passes }) => !passes);
  const nodes = all.slice(0, NODES_MAX);
  // The list shows both verdicts if there are both.
  const other = all.find(({ passes }) => passes !== all[0]!.passes);
  if (other && !nodes.includes(other)) nodes[NODES_MAX - 1] = other;
  const isPlaced = placing.chosen.size > 0;
  const place = ((isPlaced ? undefined : refusing) ?? all[0])?.node ?? '';
  const outcome = isPlaced ? ('chosen' as const) : ('refused' as const);
  const common = { source: '', place, subject: placing.subject, outcome, action: 0 };
  return { nodes, refuses: refusing !== undefined, common };
}

/** Returns the Pod's node selector or required affinity, if it rules out any node. */
export function selectorRuling(placing: Placing): RulingOf<'nodeSelector'> | undefined {
  const { nodeSelector = {}, affinity } = placing.pod.spec ?? {};
  const required = affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  // A DaemonSet pins each Pod to its node by `matchFields`, which is no rule of the user's.
  const terms = (required?.nodeSelectorTerms ?? []).flatMap(({ matchExpressions }) =>
    matchExpressions ? { matchExpressions } : [],
  );
  const expressions = terms.flatMap(({ matchExpressions }) => matchExpressions);
  const wanted = [
    ...Object.entries(nodeSelector).map((pair) => pair.join('=')),
    ...expressions.map((e) => `${e.key} ${e.operator} ${(e.values ?? []).join(', ')}`.trim()),
  ];
  if (wanted.length === 0) return undefined;
  const keys = new Set([...Object.keys(nodeSelector), ...expressions.map(({ key = '' }) => key)]);
  const nodeAffinity = {
    requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: terms },
  };
  const spec = { nodeSelector, ...(terms.length > 0 && { affinity: { nodeAffinity } }) };
  const { nodes, refuses, common } = judged(placing, (node) => ({
    passes: matchesNode(spec, node),
    labels: Object.entries(node.metadata?.labels ?? {})
      .filter(([key]) => keys.has(key))
      .map((pair) => pair.join('=')),
  }));
  if (!refuses) return undefined;
  const field = Object.keys(nodeSelector).length > 0 ? 'nodeSelector' : 'nodeAffinity';
  return { rule: 'nodeSelector', required: { field, labels: wanted }, found: { nodes }, ...common };
}

function tolerationText({ key = '*', value, effect }: Toleration): string {
  return `${key}${value ? `=${value}` : ''}${effect ? `:${effect}` : ''}`;
}

/** Returns the taints that keep the Pod from a node, or that it has tolerated to get its own. */
export function taintRuling(placing: Placing): RulingOf<'taint'> | undefined {
  const { tolerations = [] } = placing.pod.spec ?? {};
  // A cordoned or broken node is drawn as such, and matters only to a Pod that fits nowhere.
  const counts = (taint: Taint): boolean =>
    taint.key !== CONTROL_PLANE && (placing.chosen.size === 0 || !isCondition(taint));
  const { nodes, refuses, common } = judged(placing, (node) => {
    const taints = node.spec?.taints?.filter(counts);
    const refusing = untoleratedTaint(taints, tolerations);
    const taint = refusing ?? untoleratedTaint(taints, []);
    return { passes: !refusing, taint: taint ? taintSpec(taint) : '' };
  });
  if (!refuses && !nodes.some(({ isChosen, taint }) => isChosen && taint)) return undefined;
  const own = tolerations.filter((one) => !isCondition(one as Taint)).map(tolerationText);
  return { rule: 'taint', required: { nodes }, found: { tolerations: own }, ...common };
}
