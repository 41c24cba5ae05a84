import type { Selector } from '../../../../engine/api/helpers/Selector.ts';
import { selectorText } from '../../../../engine/api/helpers/labelSelector.ts';
import { untoleratedTaint } from '../../../../engine/api/helpers/tolerates.ts';
import type { NodeInfo } from '../../../../engine/scheduler/framework/NodeInfo.ts';
import type { Constraint } from '../../../../engine/scheduler/plugins/podTopologySpread/constraints.ts';
import {
  counted as isCounted,
  hasAllKeys,
  ownConstraints,
} from '../../../../engine/scheduler/plugins/podTopologySpread/constraints.ts';
import { groupedBy } from '../../../../engine/sim/groupedBy.ts';
import type { FieldPath, Worded } from '../../../../protocol/problems.ts';
import type { RefusedNodes } from '../../rulings/NodeRefusal.ts';
import { code, counted } from '../wording.ts';
import type { Clause, Placing } from './Clause.ts';
import { listedNames } from '../listed.ts';
import { nodeList } from './Clause.ts';
import { meantKey } from './unmatchedLabels.ts';

/** The most different counts in a sentence. */
const COUNTS_MAX = 4;

const OPERATORS: Readonly<Record<string, string>> = {
  in: 'In',
  notin: 'NotIn',
  exists: 'Exists',
  '!': 'DoesNotExist',
};

/** Formats a parsed selector, which has the labels of `matchLabelKeys` twice. */
export function parsedText({ requirements = [] }: Selector): string {
  const parts = requirements.map(({ key, op, values }) =>
    op === 'in' && values.length === 1
      ? `${key}=${values[0]}`
      : selectorText({ matchExpressions: [{ key, operator: OPERATORS[op]!, values }] }),
  );
  return [...new Set(parts)].sort().join(',');
}

/** Returns a field of the Pod's hard constraint on a key; none for a default of the scheduler. */
function fieldOf({ w, trial }: Placing, key: string, name: string): FieldPath {
  const i = ownConstraints(trial.findings.pod.pod).findIndex(
    (one) => one.topologyKey === key && one.whenUnsatisfiable === 'DoNotSchedule',
  );
  return i < 0 ? [] : [...w.field, 'topologySpreadConstraints', i, name];
}

/** Explains nodes that lack the label of a constraint. */
export function spreadLabelClause(placing: Placing, { on, subject }: RefusedNodes): Clause {
  const { nodes } = placing;
  const [key, these] = [code(subject), nodeList(on)];
  const field = fieldOf(placing, subject, 'topologyKey');
  if (nodes.some(({ labels }) => subject in labels)) {
    const head = {
      en: `${these.en} ${these.verb('lacks', 'lack')} the label ${key}, which the topology spread constraint requires.`,
      ko: `${these.ko}에는 토폴로지 분배 제약 조건에 필요한 ${key} 레이블이 없습니다.`,
    };
    return { head, field, others: ({ labels }) => subject in labels };
  }
  const head = {
    en: `No node has the label ${key}, which the topology spread constraint requires.`,
    ko: `토폴로지 분배 제약 조건에 필요한 ${key} 레이블이 있는 노드가 없습니다.`,
  };
  const labels = nodes.map((node) => node.labels);
  return { head, details: meantKey(subject, labels), field, others: () => false };
}

function countsSentence({ selector }: Constraint, counts: ReadonlyMap<string, number>): Worded {
  const byCount = [...groupedBy([...counts.keys()], (domain) => counts.get(domain)!)];
  const fewestFirst = byCount.sort(([a], [b]) => a - b);
  const parts = fewestFirst.slice(0, COUNTS_MAX).map(([n, domains]) => {
    const { en, ko } = listedNames(domains);
    const isOne = domains.length === 1;
    return { en: `${n} ${isOne ? '' : 'each '}in ${en}`, ko: `${ko}에 ${n}개${isOne ? '' : '씩'}` };
  });
  if (byCount.length > COUNTS_MAX) parts.push({ en: 'more elsewhere', ko: '나머지에 그 이상' });
  const labels = code(parsedText(selector));
  return {
    en: `It counts the Pods with ${labels}: ${parts.map(({ en }) => en).join('; ')}.`,
    ko: `${labels}인 Pod를 세면 ${parts.map(({ ko }) => ko).join(', ')}입니다.`,
  };
}

/** Returns the policy by which the emptiest domains count, if the Pod may use none of their nodes. */
function policyFor({ trial }: Placing, nodes: readonly NodeInfo[]) {
  const { pod, requiredNodeAffinity } = trial.findings.pod;
  if (!nodes.some(({ node }) => requiredNodeAffinity.matches(node))) {
    const says = {
      en: 'With `nodeAffinityPolicy: Ignore`, nodes that the Pod does not select count too.',
      ko: '`nodeAffinityPolicy: Ignore`이면 Pod가 고르지 않은 노드도 계산에 들어갑니다.',
    };
    return { name: 'nodeAffinityPolicy', says };
  }
  if (!nodes.every(({ taints }) => untoleratedTaint(taints, pod.spec?.tolerations)))
    return undefined;
  const says = {
    en: 'Tainted and cordoned nodes count unless `nodeTaintsPolicy` is `Honor`.',
    ko: '`nodeTaintsPolicy`가 `Honor`가 아니면 테인트가 있거나 cordon된 노드도 계산에 들어갑니다.',
  };
  return { name: 'nodeTaintsPolicy', says };
}

/** Explains nodes on which a Pod would exceed the skew; undefined if only nominated Pods make it so. */
export function spreadClause(placing: Placing, { on, subject }: RefusedNodes): Clause | undefined {
  const { spread, pod } = placing.trial.findings;
  const i = spread.constraints.findIndex(({ topologyKey }) => topologyKey === subject);
  const constraint = spread.constraints[i];
  if (!constraint) return undefined;
  const { maxSkew, minDomains } = constraint;
  const [key, counts] = [code(subject), spread.domains(i)];
  const fewest = Math.min(...counts.values());
  const self = Number(spread.selfMatches[i]);
  const isOpen = ({ labels }: NodeInfo, least: number): boolean =>
    counts.has(labels[subject]!) && spread.count(i, labels[subject]!) + self - least <= maxSkew;
  const isEligible = (node: NodeInfo): boolean =>
    hasAllKeys(node.labels, spread.constraints) && isCounted(constraint, pod, node);
  const found = countsSentence(constraint, counts);
  if (counts.size < minDomains && on.some((node) => isOpen(node, fewest))) {
    const head = {
      en: `The topology spread constraint has \`minDomains: ${minDomains}\`, but only ${counted(counts.size, 'value')} of ${key} ${counts.size === 1 ? 'is' : 'are'} eligible.`,
      ko: `토폴로지 분배 제약 조건의 \`minDomains\`는 ${minDomains}인데, 대상이 되는 ${key} 값은 ${counts.size}개뿐입니다.`,
    };
    const effect = {
      en: `The minimum is then taken as 0, so each can have at most ${counted(maxSkew, 'Pod')}.`,
      ko: `이때는 최솟값을 0으로 보므로 한 곳에 Pod를 ${maxSkew}개까지만 둘 수 있습니다.`,
    };
    const others = (node: NodeInfo): boolean =>
      isOpen(node, 0) || (subject in node.labels && !counts.has(node.labels[subject]!));
    const field = fieldOf(placing, subject, 'minDomains');
    return { head, details: [found, effect], field, others };
  }
  const emptiest = placing.nodes.filter(
    (node) => isEligible(node) && spread.count(i, node.labels[subject]!) === fewest,
  );
  const [ahead, behind] = [on, emptiest].map((some) =>
    listedNames(some.map(({ labels }) => labels[subject]!)),
  );
  const head = {
    en: `The topology spread constraint on ${key} lets ${ahead!.en} be at most ${counted(maxSkew, 'Pod')} ahead of ${behind!.en}.`,
    ko: `${key}의 토폴로지 분배 제약 조건에 따라 ${ahead!.ko}에는 ${behind!.ko}보다 Pod를 최대 ${maxSkew}개까지만 더 둘 수 있습니다.`,
  };
  const policy = policyFor(placing, emptiest);
  return {
    head,
    details: [found],
    last: policy?.says,
    field: fieldOf(placing, subject, policy?.name ?? (self ? 'maxSkew' : 'labelSelector')),
    others: (node) => isEligible(node) && isOpen(node, fewest),
  };
}
