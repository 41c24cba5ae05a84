import { templateOf, templatePath } from '../../../../engine/api/helpers/podTemplate.ts';
import { HOSTNAME_LABEL } from '../../../../engine/api/nodes/wantedNode.ts';
import type { AffinityTerm } from '../../../../engine/scheduler/framework/AffinityTerm.ts';
import type { NodeInfo } from '../../../../engine/scheduler/framework/NodeInfo.ts';
import type { Neighbor, Repeller } from '../../../../engine/scheduler/why/Neighbors.ts';
import type { FieldPath, Worded } from '../../../../protocol/problems.ts';
import { objectKey } from '../../../read/StoredObjects.ts';
import type { Stored } from '../../../read/ObjectSource.ts';
import { workloadOf } from '../../../read/workloadOf.ts';
import type { RefusedNodes } from '../../rulings/NodeRefusal.ts';
import { code, plain } from '../wording.ts';
import { workloadSubjects } from '../WorkloadSubject.ts';
import type { Clause, Placing } from './Clause.ts';
import { listed, listedNames } from '../listed.ts';
import { nodeList, podName } from './Clause.ts';
import { parsedText } from './spreadClauses.ts';
import { meantKey, REQUIRED } from './unmatchedLabels.ts';

const NO_OTHERS = (): boolean => false;

/** Returns `a Pod that matches app=web`. */
function aPod({ selector }: AffinityTerm): Worded {
  const text = parsedText(selector);
  return text === ''
    ? { en: 'another Pod', ko: '다른 Pod' }
    : { en: `a Pod that matches ${code(text)}`, ko: `${code(text)}인 Pod` };
}

/** Returns what two Pods share if they are in the same domain. */
function domainOf({ topologyKey }: AffinityTerm): Worded {
  return topologyKey === HOSTNAME_LABEL
    ? { en: 'a node', ko: '같은 노드' }
    : { en: `a ${code(topologyKey)}`, ko: `같은 ${code(topologyKey)}` };
}

function whereTheyRun({ w }: Placing, term: AffinityTerm, all: readonly Neighbor[]): Worded {
  const key = term.topologyKey;
  const places = [...new Set(all)].map(({ pod, node }) => {
    const domain = key === HOSTNAME_LABEL ? undefined : node.labels[key];
    const [name, place] = [podName(w, pod.pod), plain(domain ?? node.name)];
    return { en: `${name} ${domain ? 'in' : 'on'} ${place}`, ko: `${place}의 ${name}` };
  });
  return {
    en: `The scheduler found ${listed(places.map(({ en }) => en)).en}.`,
    ko: `스케줄러가 찾은 Pod는 ${listed(places.map(({ ko }) => ko)).ko}입니다.`,
  };
}

/** Explains nodes near a Pod that the new Pod avoids. */
export function antiAffinityClause(placing: Placing, { on, field }: RefusedNodes) {
  const { pod, neighbors } = placing.trial.findings;
  const term = pod.terms.requiredAntiAffinity[Number(field?.at(-1))]!;
  const avoided = on.flatMap((node) => neighbors.matching(term, node));
  if (avoided.length === 0) return undefined;
  const [these, other, domain] = [nodeList(on), aPod(term), domainOf(term)];
  const head = {
    en: `The Pod's anti-affinity rules out ${these.en}.`,
    ko: `Pod의 안티-어피니티 때문에 ${these.ko}[이/가] 제외됩니다.`,
  };
  const rule = {
    en: `It must not share ${domain.en} with ${other.en}.`,
    ko: `${other.ko}[과/와] ${domain.ko}에 둘 수 없습니다.`,
  };
  return { head, details: [rule, whereTheyRun(placing, term, avoided)] } satisfies Clause;
}

/** Returns the term of another Pod in its workload. */
function termField({ w }: Placing, { pod, at }: Repeller) {
  const workload = workloadOf(w.evidence, pod.pod as Stored);
  const template = templatePath(workload.kind ?? '') ?? [];
  const field = [...template, 'spec', 'affinity', 'podAntiAffinity', REQUIRED, at];
  const terms = templateOf(workload)?.spec?.affinity?.podAntiAffinity?.[REQUIRED];
  return terms?.[at] ? [{ object: objectKey(workload), field }] : [];
}

/** Explains nodes near a Pod that avoids the new Pod. */
export function repelledClause(placing: Placing, { on }: RefusedNodes): Clause | undefined {
  const all = on.flatMap((node) => placing.trial.findings.neighbors.repelling(node));
  const [first] = all;
  if (!first) return undefined;
  const names = listedNames(all.map(({ pod }) => podName(placing.w, pod.pod)));
  const [these, other, domain] = [nodeList(on), aPod(first.term), domainOf(first.term)];
  const name = podName(placing.w, first.pod.pod);
  const head = {
    en: `The anti-affinity of ${names.en} keeps this Pod off ${these.en}.`,
    ko: `${names.ko}의 안티-어피니티 때문에 이 Pod를 ${these.ko}에 둘 수 없습니다.`,
  };
  const isAll = first.term.selector.empty;
  const rule = {
    en: `${name} must not share ${domain.en} with ${other.en}${isAll ? '' : ', as this one does'}.`,
    ko: `${name}[은/는] ${other.ko}[과/와] ${domain.ko}에 있을 수 없는데, 이 Pod가 여기에 해당합니다.`,
  };
  return { head, details: [rule], counterparts: termField(placing, first) };
}

function searched({ namespaces, namespaceSelector }: AffinityTerm): Worded {
  if (namespaceSelector.empty) return { en: 'any namespace', ko: '어느 네임스페이스' };
  const { en, ko } = listedNames(namespaces);
  const named = {
    en: `the namespace${namespaces.length > 1 ? 's' : ''} ${en}`,
    ko: `${ko} 네임스페이스`,
  };
  if (!namespaceSelector.requirements) return named;
  const labels = code(parsedText(namespaceSelector));
  const [or, and] = namespaces.length > 0 ? [`${named.en} or `, `${named.ko}나 `] : ['', ''];
  return { en: `${or}a namespace with ${labels}`, ko: `${and}${labels}인 네임스페이스` };
}

/** Says what comes closest to a Pod that matches a term, and which part of the term is at fault then. */
function nearMiss(placing: Placing, term: AffinityTerm): readonly [FieldPath, ...Worded[]] {
  const { w, trial, nodes } = placing;
  const { neighbors } = trial.findings;
  const [elsewhere] = neighbors.labeled(term);
  if (elsewhere) {
    const { name, namespace } = elsewhere.pod.pod.metadata ?? {};
    return [
      [term.namespaceSelector.requirements ? 'namespaceSelector' : 'namespaces'],
      {
        en: `${name} matches, but it is in the namespace ${namespace}.`,
        ko: `${name}[은/는] 레이블이 맞지만 ${namespace} 네임스페이스에 있습니다.`,
      },
    ];
  }
  const waiting = term.namespaces
    .flatMap((namespace) => workloadSubjects(w.evidence, namespace))
    .find((other) => term.selector.matches(other.labels));
  if (waiting) {
    const { kind, name } = waiting;
    return [
      [],
      {
        en: `The ${kind} ${name} matches, but ${kind === 'Pod' ? 'is not' : 'has no Pod'} on a node.`,
        ko: `${kind} ${name}[은/는] 레이블이 맞지만 노드에 배정된 Pod가 없습니다.`,
      },
    ];
  }
  const key = term.selector.requirements?.find(({ op }) => op === 'in')?.key ?? '';
  const values = nodes
    .flatMap(({ pods }) => pods)
    .filter(({ labels, namespace }) => key in labels && term.namespaces.includes(namespace))
    .map(({ labels }) => labels[key]!);
  const { size } = new Set(values);
  if (size === 0) return [['labelSelector']];
  const { en, ko } = listedNames(values);
  return [
    ['labelSelector'],
    {
      en: `On the Pods there, ${code(key)} has the value${size > 1 ? 's' : ''} ${en}.`,
      ko: `그곳의 Pod에 있는 ${code(key)} 값은 ${ko}입니다.`,
    },
  ];
}

function noMatch(placing: Placing, term: AffinityTerm, at: FieldPath): Clause {
  if (!term.selector.requirements) {
    const head = {
      en: "The Pod's affinity has no `labelSelector`, so it matches no Pod.",
      ko: 'Pod의 어피니티에 `labelSelector`가 없어 어떤 Pod와도 맞지 않습니다.',
    };
    return { head, field: at, others: NO_OTHERS };
  }
  const [other, where] = [aPod(term), searched(term)];
  const head = {
    en: `The Pod's affinity requires ${other.en}, and none runs in ${where.en}.`,
    ko: `Pod의 어피니티에 필요한 ${other.ko}[이/가] ${where.ko}에${term.namespaceSelector.empty ? '도' : ''} 없습니다.`,
  };
  const [part, ...details] = nearMiss(placing, term);
  const clause = { head, details, field: [...at, ...part], others: NO_OTHERS };
  if (part.length === 0 || !term.namespaces.includes(placing.w.namespace)) return clause;
  // A rejected workload or an operator may have been meant to create such a Pod.
  const labels = term.selector.requirements.filter(({ op }) => op === 'in');
  const selector = Object.fromEntries(labels.map(({ key, values }) => [key, values[0]!]));
  return labels.length > 0 ? { ...clause, selector } : clause;
}

function noLabel({ nodes }: Placing, key: string, on: readonly NodeInfo[], at: FieldPath): Clause {
  const these = nodeList(on);
  const isUsed = nodes.some(({ labels }) => key in labels);
  const lack = isUsed
    ? { en: `${these.en} ${these.verb('lacks', 'lack')}`, ko: `${these.ko}에는` }
    : { en: 'No node has', ko: '어느 노드에도' };
  const head = {
    en: `${lack.en} the label ${code(key)}, which the Pod's affinity requires.`,
    ko: `${lack.ko} Pod의 어피니티에 필요한 ${code(key)} 레이블이 없습니다.`,
  };
  const labels = nodes.map((node) => node.labels);
  const others = (node: NodeInfo): boolean => key in node.labels;
  return { head, details: meantKey(key, labels), field: [...at, 'topologyKey'], others };
}

/** Explains nodes that are not near a Pod that the new Pod needs. */
export function podAffinityClause(placing: Placing, { on, field }: RefusedNodes): Clause {
  const { pod, neighbors } = placing.trial.findings;
  const terms = pod.terms.requiredAffinity;
  const all = [...placing.w.field, 'affinity', 'podAffinity', REQUIRED];
  const unlabeled = terms.findIndex((t) => !on.some(({ labels }) => t.topologyKey in labels));
  if (unlabeled >= 0)
    return noLabel(placing, terms[unlabeled]!.topologyKey, on, [...all, unlabeled]);
  const each = terms.map((t) => neighbors.labeled(t).filter((n) => neighbors.means(t, n.pod)));
  const empty = each.findIndex((some) => some.length === 0);
  if (empty >= 0) return noMatch(placing, terms[empty]!, [...all, empty]);
  const wanted = each[0]!.filter((n) => terms.every((t) => neighbors.means(t, n.pod)));
  if (wanted.length === 0) {
    const head = {
      en: "One Pod must match all terms of the Pod's affinity, and none does.",
      ko: 'Pod 하나가 어피니티의 모든 조건에 맞아야 하는데, 그런 Pod가 없습니다.',
    };
    const labels = listed(terms.map(({ selector }) => code(parsedText(selector))));
    const apart = {
      en: `${labels.en} match different Pods.`,
      ko: `${labels.ko}에 맞는 Pod는 서로 다릅니다.`,
    };
    return { head, details: [apart], field: all, others: NO_OTHERS };
  }
  const term = terms[Number(field?.at(-1))]!;
  const [these, other, domain] = [nodeList(on), aPod(term), domainOf(term)];
  const head = {
    en: `The Pod must share ${domain.en} with ${other.en}, which rules out ${these.en}.`,
    ko: `이 Pod는 ${other.ko}[과/와] ${domain.ko}에 있어야 하므로 ${these.ko}[이/가] 제외됩니다.`,
  };
  const others = (node: NodeInfo): boolean => neighbors.matching(term, node).length > 0;
  return { head, details: [whereTheyRun(placing, term, wanted)], others };
}
