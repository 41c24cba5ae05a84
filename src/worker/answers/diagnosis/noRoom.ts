import type { Node } from '../../../engine/api/core/node/fields.ts';
import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import { matchesNode } from '../../../engine/api/helpers/nodeAffinity.ts';
import { untoleratedTaint } from '../../../engine/api/helpers/tolerates.ts';
import { controllerOf } from '../../../engine/controllers/common/controllerRef.ts';
import type { Worded } from '../../../protocol/problems.ts';
import type { NodeRefusal, Unschedulable } from '../rulings/NodeRefusal.ts';
import { OUT_OF_REACH } from '../rulings/NodeRefusal.ts';
import type { Evidence } from './Evidence.ts';
import { amountOf, amountText, freeOn } from './nodeRoom.ts';
import type { Fault } from './Rule.ts';
import { followedBy } from './wording.ts';

/** Above this number of nodes their free room is not added up. */
export const NODES_MAX = 100;

const LIMIT_IS_REQUEST = {
  en: 'No request is set, so the limit became the request.',
  ko: '요청량을 지정하지 않아 한도가 그대로 요청량이 되었습니다.',
};

/** Why a Pod may not use the nodes that have more room. */
const CLOSED = {
  daemon: {
    en: "A DaemonSet's Pod cannot use another node.",
    ko: 'DaemonSet의 Pod는 다른 노드를 쓸 수 없습니다.',
  },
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
  /** The name of the one node that the Pod may use. */
  readonly only?: string | undefined;
  /** The other nodes that have more free. */
  readonly roomier: readonly Node[];
}

/** Without the nodes and their Pods, only the scheduler's counts show where a resource is short. */
function reportedShortage({ nodes, refusals }: Unschedulable, { count }: NodeRefusal) {
  const closed = refusals.filter(({ kind }) => OUT_OF_REACH.includes(kind));
  const counted = closed.reduce((sum, one) => sum + one.count, count);
  return counted < nodes ? undefined : { isEverywhere: closed.length === 0, roomier: [] };
}

function measuredShortage(evidence: Evidence, pod: Pod, resource: string) {
  const { spec = {} } = pod;
  const free = (node: Node): number => Math.max(0, freeOn(node, evidence.podsOn(node), resource));
  const usable = evidence
    .nodes()
    .filter(
      (node) => matchesNode(spec, node) && !untoleratedTaint(node.spec?.taints, spec.tolerations),
    );
  const most = Math.max(0, ...usable.map(free));
  if (most >= amountOf(pod, resource)) return undefined;
  const roomier = evidence.nodes().filter((node) => free(node) > most);
  const only = usable.length === 1 ? usable[0]!.metadata?.name : undefined;
  return { most, isEverywhere: roomier.length === 0, only, roomier };
}

function shortageOf(
  evidence: Evidence,
  pod: Pod,
  resource: string,
  why: Unschedulable,
): Shortage | undefined {
  const refusal = why.refusals.find(
    ({ kind, subject }) => kind === 'resources' && subject === resource,
  );
  if (!refusal?.field) return undefined;
  const isUnknown =
    evidence.nodes().length > NODES_MAX || evidence.hides('Node') || evidence.hides('Pod');
  const found = isUnknown
    ? reportedShortage(why, refusal)
    : measuredShortage(evidence, pod, resource);
  return found && { ...found, resource, field: refusal.field };
}

function sentenceOf(pod: Pod, { resource, most, isEverywhere, only }: Shortage): Worded {
  const wanted = amountOf(pod, resource);
  const [n, left] = [wanted, most].map((x) => (x === undefined ? '' : amountText(x, resource)));
  const [what, unit] =
    resource === 'cpu'
      ? [{ en: `${n} CPU${wanted === 1 ? '' : 's'}`, ko: `CPU ${n}개가` }, '개']
      : [{ en: `${n} of memory`, ko: `메모리 ${n}가` }, ''];
  if (only && !isEverywhere)
    return {
      en: `**This Pod may use only ${only}, which does not have ${what.en} free;** it has ${left}.`,
      ko: `**이 Pod가 쓸 수 있는 유일한 노드인 ${only}에 ${what.ko} 남아 있지 않습니다.** 남은 양은 ${left}${unit}입니다.`,
    };
  const among = isEverywhere
    ? { en: '', ko: '' }
    : { en: ' that this Pod may use', ko: '이 Pod가 쓸 수 있는 노드 중에는 ' };
  return {
    en: `**No node${among.en} has ${what.en} free${left ? `;** the most is ${left}.` : '.**'}`,
    ko: `**${among.ko}${what.ko} 남은 노드가 없습니다.**${left && ` 가장 많이 남은 곳도 ${left}${unit}입니다.`}`,
  };
}

function whyClosed(pod: Pod, nodes: readonly Node[]): Worded {
  if (controllerOf(pod)?.kind === 'DaemonSet') return CLOSED.daemon;
  const { spec = {} } = pod;
  if (!nodes.some((node) => matchesNode(spec, node))) return CLOSED.labels;
  const isTainted = (node: Node) => untoleratedTaint(node.spec?.taints, spec.tolerations);
  return nodes.every(isTainted) ? CLOSED.taint : CLOSED.either;
}

/** Says which nodes lack CPU or memory for a Pod, if all that it may use do. */
export function noRoom(
  evidence: Evidence,
  pod: Pod,
  why: Unschedulable,
): Pick<Fault, 'says' | 'field'> | undefined {
  const all = ['cpu', 'memory'].flatMap((one) => shortageOf(evidence, pod, one, why) ?? []);
  if (!all[0]) return undefined;
  const roomier = all.flatMap((one) => one.roomier);
  const sentences = [
    ...all.map((one) => sentenceOf(pod, one)),
    ...(roomier.length > 0 ? [whyClosed(pod, roomier)] : []),
    ...(all.some(({ field }) => field.at(-2) === 'limits') ? [LIMIT_IS_REQUEST] : []),
  ];
  return { field: all[0].field, says: sentences.reduce(followedBy) };
}
