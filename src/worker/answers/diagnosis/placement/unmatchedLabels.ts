import type { Node } from '../../../../engine/api/core/node/fields.ts';
import type { NodeSelectorTerm, Pod } from '../../../../engine/api/core/pod/fields.ts';
import { selectorText } from '../../../../engine/api/helpers/labelSelector.ts';
import { matchesNode, NodeSelector } from '../../../../engine/api/helpers/nodeAffinity.ts';
import type { Expression } from '../../../../engine/api/helpers/Requirement.ts';
import { HOSTNAME_LABEL, requiredTerms } from '../../../../engine/api/nodes/wantedNode.ts';
import type { FieldPath, Worded } from '../../../../protocol/problems.ts';
import { only, similarName } from '../similarName.ts';
import { code } from '../wording.ts';
import type { Clause } from './Clause.ts';
import { listedNames } from '../listed.ts';
import { nodeList } from './Clause.ts';

export const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';

const NAMES_MAX = 6;
const NAME_KEYS = new Set([HOSTNAME_LABEL, 'metadata.name']);

/** One label of a node selector, or one expression of a term. */
interface Demand {
  readonly key: string;
  readonly text: string;
  readonly field: FieldPath;
  readonly selector: NodeSelector;
}

const labelsOf = (node: Node) => node.metadata?.labels ?? {};

/** Lists the nodes for a selector by name, which often comes from another cluster. */
export function nodeNames(nodes: readonly Node[]): Worded {
  const first = nodes.slice(0, NAMES_MAX).map((node) => node.metadata?.name);
  const names = [...first, ...(nodes.length > NAMES_MAX ? ['…'] : [])].join(', ');
  return { en: `The nodes are ${names}.`, ko: `이 클러스터의 노드: ${names}` };
}

/** Suggests the key of a node's label for one that no node has, such as its last part alone. */
export function meantKey(key: string, labels: readonly object[]): readonly Worded[] {
  const keys = [...new Set(labels.flatMap((own) => Object.keys(own)))];
  if (keys.includes(key)) return [];
  const last = (name: string) => name.split('/').at(-1);
  const meant = similarName(key, keys) ?? only(keys.filter((one) => last(one) === last(key)));
  if (meant === undefined) return [];
  return [{ en: `Did you mean ${code(meant)}?`, ko: `${code(meant)} 레이블은 있습니다.` }];
}

/** Says what the nodes have in place of a label. */
function found(key: string, nodes: readonly Node[]): readonly Worded[] {
  if (NAME_KEYS.has(key)) return [nodeNames(nodes)];
  const values = new Set(nodes.flatMap((node) => labelsOf(node)[key] ?? []));
  if (values.size === 0) return meantKey(key, nodes.slice(0, NAMES_MAX).map(labelsOf));
  const { en, ko } = listedNames(values);
  return [
    {
      en: `On the nodes, ${code(key)} has the value${values.size > 1 ? 's' : ''} ${en}.`,
      ko: `노드에 있는 ${code(key)} 값은 ${ko}뿐입니다.`,
    },
  ];
}

function expressionText(e: Expression): string {
  const sign = { Gt: '>', Lt: '<' }[e.operator ?? ''];
  return sign ? `${e.key}${sign}${e.values?.[0]}` : selectorText({ matchExpressions: [e] });
}

function termDemands(term: NodeSelectorTerm, at: FieldPath): readonly Demand[] {
  return (['matchExpressions', 'matchFields'] as const).flatMap((list) =>
    (term[list] ?? []).map((e, i) => ({
      key: e.key ?? '',
      text: expressionText(e),
      field: [...at, list, i],
      selector: new NodeSelector([{ [list]: [e] }]),
    })),
  );
}

function meeting({ selector }: Demand, nodes: readonly Node[]): readonly Node[] {
  return nodes.filter((node) => selector.matches(labelsOf(node), node.metadata?.name ?? ''));
}

/** Names the first demand that leaves no node, although each is met somewhere. */
function contradiction(demands: readonly Demand[], nodes: readonly Node[]): Clause | undefined {
  let left = nodes;
  for (const [i, demand] of demands.entries()) {
    const next = meeting(demand, left);
    if (next.length > 0) {
      left = next;
      continue;
    }
    const before = demands.slice(0, i).map(({ text }) => text);
    const [a, b] = [code(before.join(',')), code(demand.text)];
    const [first, second] = [left, meeting(demand, nodes)].map((some) =>
      nodeList(some.map(({ metadata }) => ({ name: metadata?.name ?? '' }))),
    );
    const head = {
      en: `No node matches both ${a} and ${b}.`,
      ko: `${a} 조건과 ${b} 조건에 모두 맞는 노드가 없습니다.`,
    };
    const detail = {
      en: `The first selects ${first!.en}, and the second ${second!.en}.`,
      ko: `앞의 조건에는 ${first!.ko}가, 뒤의 조건에는 ${second!.ko}[이/가] 맞습니다.`,
    };
    return { head, details: [detail], field: demand.field };
  }
  return undefined;
}

function unmatchedTerm(demands: readonly Demand[], nodes: readonly Node[]): Clause | undefined {
  const unmet = demands.find((demand) => meeting(demand, nodes).length === 0);
  if (!unmet) return contradiction(demands, nodes);
  const head = {
    en: `No node matches the node affinity ${code(unmet.text)}.`,
    ko: `노드 어피니티 ${code(unmet.text)}에 맞는 노드가 없습니다.`,
  };
  return { head, details: found(unmet.key, nodes), field: unmet.field };
}

/** Says which label or expression leaves no node, if a Pod's node selector and affinity do. `at` is the field of its spec. */
export function unmatchedLabels(
  pod: Pod,
  at: FieldPath,
  nodes: readonly Node[],
): Clause | undefined {
  const { spec = {} } = pod;
  if (nodes.length === 0 || nodes.some((node) => matchesNode(spec, node))) return undefined;
  const field = [...at, 'nodeSelector'];
  const labels = Object.entries(spec.nodeSelector ?? {}).map(([key, value]) => ({
    key,
    text: `${key}=${value}`,
    field,
    selector: new NodeSelector([{ matchExpressions: [{ key, operator: 'In', values: [value] }] }]),
  }));
  const missing = labels.filter((label) => meeting(label, nodes).length === 0);
  if (missing[0]) {
    const text = code(missing.map((label) => label.text).join(','));
    const head = { en: `No node is labeled ${text}.`, ko: `${text}인 노드가 없습니다.` };
    return { head, details: found(missing[0].key, nodes), field };
  }
  const terms = [...at, 'affinity', 'nodeAffinity', REQUIRED, 'nodeSelectorTerms'];
  const [first = {}, ...more] = requiredTerms(pod);
  const ofLabels = contradiction(labels, nodes);
  if (ofLabels) return ofLabels;
  const clause = unmatchedTerm([...labels, ...termDemands(first, [...terms, 0])], nodes);
  if (!clause || more.length === 0) return clause;
  const others = {
    en: 'The other `nodeSelectorTerms` leave no node either.',
    ko: '나머지 `nodeSelectorTerms`로도 남는 노드가 없습니다.',
  };
  return { ...clause, details: [...(clause.details ?? []), others] };
}
