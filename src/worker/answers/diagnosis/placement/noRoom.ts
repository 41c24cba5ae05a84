import type { Node } from '../../../../engine/api/core/node/fields.ts';
import type { Pod } from '../../../../engine/api/core/pod/fields.ts';
import { matchesNode } from '../../../../engine/api/helpers/nodeAffinity.ts';
import { untoleratedTaint } from '../../../../engine/api/helpers/tolerates.ts';
import { controllerOf } from '../../../../engine/controllers/common/controllerRef.ts';
import { isTerminalPhase } from '../../../../engine/kubelet/podSpec.ts';
import type { Worded } from '../../../../protocol/problems.ts';
import { unitOf } from '../../rulings/amounts.ts';
import type { NodeRefusal, Trial, Unschedulable } from '../../rulings/NodeRefusal.ts';
import { OUT_OF_REACH } from '../../rulings/NodeRefusal.ts';
import type { Evidence } from '../Evidence.ts';
import { amountOf, amountText, freeOn } from '../nodeRoom.ts';
import type { Fault } from '../Rule.ts';
import { only, similarName } from '../similarName.ts';
import { butThereIs, code, followedBy } from '../wording.ts';
import type { WorkloadSubject } from '../WorkloadSubject.ts';
import { compareNames, listed } from '../listed.ts';
import { podName } from './Clause.ts';
import { refusalSentences } from './explainTrial.ts';
import { ONE_NODE } from './nodeClauses.ts';
import { amountWords, koreanAmount } from './roomClause.ts';

/** Above this number of nodes their free room is not added up, and the scheduler's filters are not run. */
export const NODES_MAX = 100;

/** The lowest priority of the cluster's own Pods, which no PriorityClass of a user reaches. */
const SYSTEM_PRIORITY = 2e9;

const LIMIT_IS_REQUEST = {
  en: 'No request is set, so the limit became the request.',
  ko: '요청량을 지정하지 않아 한도가 그대로 요청량이 되었습니다.',
};

const PREEMPTS = {
  en: 'With a higher priority (`priorityClassName`), this Pod could preempt other Pods.',
  ko: '`priorityClassName`으로 우선순위를 높이면 다른 Pod를 선점할 수 있습니다.',
};

/** Why a Pod may not use the nodes that have more room. */
const CLOSED = {
  labels: {
    en: "The nodes with more room do not match the Pod's node selector or affinity.",
    ko: '여유가 더 많은 노드는 Pod의 노드 셀렉터나 어피니티에 맞지 않습니다.',
  },
  taint: {
    en: 'The nodes with more room have a taint that the Pod does not tolerate.',
    ko: '여유가 더 많은 노드에는 테인트가 있는데, Pod에는 맞는 톨러레이션이 없습니다.',
  },
  either: {
    en: "A taint, or the Pod's node selector or affinity, excludes the nodes with more room.",
    ko: '여유가 더 많은 노드는 테인트나 Pod의 노드 셀렉터, 어피니티 때문에 제외됩니다.',
  },
};

/** A resource that is short on all nodes that a Pod may use. */
interface Shortage extends Pick<Fault, 'field'> {
  readonly resource: string;
  /** The most that one of those nodes has free, if that is known. */
  readonly most?: number;
  /** What is said of those nodes is true of all nodes. */
  readonly isEverywhere: boolean;
  /** The one node that the Pod may use. */
  readonly only?: Node | undefined;
  /** The other nodes that have more free. */
  readonly roomier: readonly Node[];
}

/** Without the nodes and their Pods, only the scheduler's counts show where a resource is short. */
function reportedShortage({ nodes, refusals }: Unschedulable, { count }: NodeRefusal) {
  const closed = refusals.filter(({ kind }) => OUT_OF_REACH.includes(kind));
  const counted = closed.reduce((sum, one) => sum + one.count, count);
  return counted < nodes ? undefined : { isEverywhere: closed.length === 0, roomier: [] };
}

/** The scheduler's cache already has the sums, including those of nominated Pods. */
function freeRoom(evidence: Evidence, node: Node, resource: string, why: Unschedulable | Trial) {
  if (!('findings' in why)) return freeOn(node, evidence.podsOn(node), resource);
  return why.findings.free(node.metadata?.name ?? '', resource) / unitOf(resource);
}

function measuredShortage(evidence: Evidence, pod: Pod, resource: string, why: Unschedulable) {
  const { spec = {} } = pod;
  const nodes = evidence.nodes();
  const free = new Map(nodes.map((node) => [node, freeRoom(evidence, node, resource, why)]));
  const usable = nodes.filter(
    (node) => matchesNode(spec, node) && !untoleratedTaint(node.spec?.taints, spec.tolerations),
  );
  const most = Math.max(0, ...usable.map((node) => free.get(node)!));
  if (most >= amountOf(pod, resource)) return undefined;
  const roomier = nodes.filter((node) => free.get(node)! > most);
  return { most, isEverywhere: roomier.length === 0, only: only(usable), roomier };
}

function shortageOf(
  evidence: Evidence,
  pod: Pod,
  refusal: NodeRefusal,
  why: Unschedulable,
): Shortage | undefined {
  const { kind, subject: resource, field } = refusal;
  if (kind !== 'resources' || !field) return undefined;
  const isUnknown =
    evidence.nodes().length > NODES_MAX || evidence.hides('Node') || evidence.hides('Pod');
  const found = isUnknown
    ? reportedShortage(why, refusal)
    : measuredShortage(evidence, pod, resource, why);
  return found && { ...found, resource, field };
}

/** Says that no node has any of a resource, which a device plugin or the machine would have to provide. */
function notOffered(evidence: Evidence, { resource, most, isEverywhere }: Shortage) {
  if (most !== 0 || !isEverywhere) return undefined;
  const offered = evidence
    .nodes()
    .flatMap(({ status }) => Object.entries(status?.allocatable ?? {}))
    .flatMap(([name, amount]) => (amount === '0' ? [] : name));
  if (offered.length === 0 || offered.includes(resource)) return undefined;
  const { en, ko } = butThereIs(similarName(resource, [...new Set(offered)]));
  return {
    en: `**No node offers ${code(resource)}${en}`,
    ko: `**${code(resource)} 리소스가 있는 노드가 없습니다.**${ko}`,
  };
}

function sentenceOf(pod: Pod, { resource, most, isEverywhere, only: node }: Shortage): Worded {
  const what = amountWords(amountOf(pod, resource), resource);
  const [left, count] = [amountText, koreanAmount].map((text) =>
    most === undefined ? '' : text(most, resource),
  );
  const name = node?.metadata?.name;
  if (name && !isEverywhere)
    return {
      en: `**This Pod may use only ${name}, which does not have ${what.en} free;** it has ${left}.`,
      ko: `**이 Pod가 쓸 수 있는 유일한 노드인 ${name}에 ${what.ko} 남아 있지 않습니다.** 남은 양은 ${count}입니다.`,
    };
  const among = isEverywhere
    ? { en: '', ko: '' }
    : { en: ' that this Pod may use', ko: '이 Pod가 쓸 수 있는 노드 중에는 ' };
  return {
    en: `**No node${among.en} has ${what.en} free${left ? `;** the most is ${left}.` : '.**'}`,
    ko: `**${among.ko}${what.ko} 남은 노드가 없습니다.**${count && ` 가장 많이 남은 곳도 ${count}입니다.`}`,
  };
}

/** Says what fills the one node that a Pod may use, if it would fit without the other Pods of users. */
function whatFills(w: WorkloadSubject, pod: Pod, shortage: Shortage): readonly Worded[] {
  const { only: node, resource, most = 0, isEverywhere } = shortage;
  if (!node || isEverywhere) return [];
  const holders = w.evidence
    .podsOn(node)
    .filter((one) => !isTerminalPhase(one.status?.phase))
    .filter((one) => (one.spec?.priority ?? 0) < SYSTEM_PRIORITY)
    .map((one) => ({ name: podName(w, one), amount: amountOf(one, resource) }))
    .filter(({ amount }) => amount > 0)
    .sort((a, b) => b.amount - a.amount || compareNames(a.name, b.name));
  if (holders.reduce((sum, { amount }) => sum + amount, most) < amountOf(pod, resource)) return [];
  const { en, ko } = listed(holders.map((h) => `${h.name} (${amountText(h.amount, resource)})`));
  const taken = { en: `The room is taken by ${en}.`, ko: `자리를 차지한 Pod는 ${ko}입니다.` };
  const mayPreempt = w.kind === 'DaemonSet' && pod.spec?.preemptionPolicy !== 'Never';
  return mayPreempt ? [taken, PREEMPTS] : [taken];
}

function whyClosed(
  w: WorkloadSubject,
  pod: Pod,
  nodes: readonly Node[],
  why: Unschedulable | Trial,
) {
  if (nodes.length === 0) return [];
  const names = new Set(nodes.map(({ metadata }) => metadata?.name));
  if ('findings' in why) return refusalSentences(w, why, ({ name }) => names.has(name));
  if (controllerOf(pod)?.kind === 'DaemonSet') return [ONE_NODE];
  const { spec = {} } = pod;
  if (!nodes.some((node) => matchesNode(spec, node))) return [CLOSED.labels];
  const isTainted = (node: Node) => untoleratedTaint(node.spec?.taints, spec.tolerations);
  return [nodes.every(isTainted) ? CLOSED.taint : CLOSED.either];
}

/** Says which nodes lack a resource for a Pod, if all that it may use do. */
export function noRoom(w: WorkloadSubject, pod: Pod, why: Unschedulable): Fault | undefined {
  const { evidence } = w;
  const all = why.refusals
    .flatMap((refusal) => shortageOf(evidence, pod, refusal, why) ?? [])
    .sort((a, b) => compareNames(a.resource, b.resource));
  if (!all[0]) return undefined;
  const roomier = all.flatMap((one) => one.roomier);
  // An extended resource is always written as a limit.
  const isDefaulted = ({ field, resource }: Shortage) =>
    field.at(-2) === 'limits' && !resource.includes('/');
  const [taken, ...advice] = whatFills(w, pod, all[0]);
  const sentences = [
    ...all.map((one) => notOffered(evidence, one) ?? sentenceOf(pod, one)),
    ...(taken ? [taken] : []),
    ...whyClosed(w, pod, roomier, why),
    ...advice,
    ...(all.some(isDefaulted) ? [LIMIT_IS_REQUEST] : []),
  ];
  return { field: all[0].field, says: sentences.reduce(followedBy) };
}
