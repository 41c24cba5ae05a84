import { untoleratedTaint } from '../../../../engine/api/helpers/tolerates.ts';
import { isCondition } from '../../../../engine/api/helpers/taintSpec.ts';
import { controllerOf } from '../../../../engine/controllers/common/controllerRef.ts';
import { requiredFeatures } from '../../../../engine/scheduler/plugins/nodeDeclaredFeatures.ts';
import type { FieldPath, Worded } from '../../../../protocol/problems.ts';
import { labelTexts } from '../../../read/Workload.ts';
import type { RefusedNodes } from '../../rulings/NodeRefusal.ts';
import { code, MESSAGE_MAX, plain } from '../wording.ts';
import type { Clause, Placing } from './Clause.ts';
import { listedNames } from '../listed.ts';
import { nodeList, podName } from './Clause.ts';

const NOT_READY = /^node\.kubernetes\.io\/(?:not-ready|unreachable):/;

/** Says why the other nodes do not count for a DaemonSet's Pod. */
export const ONE_NODE = {
  en: "A DaemonSet's Pod cannot use another node.",
  ko: 'DaemonSet의 Pod는 다른 노드를 쓸 수 없습니다.',
};

/** The reasons without numbers: the scheduler's words, the sentence about some nodes, and the field in the Pod's spec. */
const PLAIN_REASONS: readonly (readonly [RegExp, (nodes: Worded) => Worded, ...FieldPath])[] = [
  [
    /scheduler-enforced/,
    ({ en, ko }) => ({
      en: `The \`addedAffinity\` in the scheduler's configuration excludes ${en}.`,
      ko: `스케줄러 설정의 \`addedAffinity\` 때문에 ${ko}[이/가] 제외됩니다.`,
    }),
    'schedulerName',
  ],
  [
    /no available disk/,
    ({ en, ko }) => ({
      en: `Another Pod on ${en} uses one of this Pod's disks, which cannot be shared.`,
      ko: `${ko}의 다른 Pod가 이 Pod의 디스크를 쓰고 있는데, 이 디스크는 함께 쓸 수 없습니다.`,
    }),
    'volumes',
  ],
  [
    /max volume count/,
    ({ en, ko }) => ({
      en: `The Pod's volumes would exceed the number that the CSI driver can attach to ${en}.`,
      ko: `이 Pod의 볼륨을 더하면 CSI 드라이버가 ${ko}에 연결할 수 있는 개수를 넘습니다.`,
    }),
    'volumes',
  ],
  [
    /enough free storage/,
    ({ en, ko }) => ({
      en: `No CSIStorageCapacity has room for the Pod's claim on ${en}.`,
      ko: `${ko}에는 이 Pod의 PVC를 담을 만한 CSIStorageCapacity가 없습니다.`,
    }),
    'volumes',
  ],
  [
    /volumes to bind/,
    ({ en, ko }) => ({
      en: `The Pod's claim can get no volume on ${en}.`,
      ko: `${ko}에서는 이 Pod의 PVC가 볼륨을 얻을 수 없습니다.`,
    }),
    'volumes',
  ],
  [
    /volume zone|PersistentVolume's node affinity/,
    ({ en, ko }) => ({
      en: `The zone or node affinity of the Pod's volume excludes ${en}.`,
      ko: `이 Pod가 쓰는 볼륨의 존이나 노드 어피니티 때문에 ${ko}[이/가] 제외됩니다.`,
    }),
    'volumes',
  ],
];

function taintHead({ on, subject, isSelected }: RefusedNodes): Worded {
  const { en, ko, verb } = nodeList(on);
  if (NOT_READY.test(subject))
    return { en: `${en} ${verb('is', 'are')} not ready.`, ko: `${ko}[은/는] 준비되지 않았습니다.` };
  if (!isSelected && subject.includes('/control-plane:'))
    return {
      en: `${en} ${verb('has', 'have')} the control plane's taint.`,
      ko: `${ko}에는 컨트롤 플레인의 테인트가 있습니다.`,
    };
  return {
    en: `${en} ${verb('has', 'have')} the taint ${code(subject)}, which the Pod does not tolerate.`,
    ko: `${ko}에는 ${code(subject)} 테인트가 있는데, Pod에는 맞는 톨러레이션이 없습니다.`,
  };
}

/** Explains tainted nodes. No field of the Pod is wrong if a node's condition is the reason. */
export function taintClause({ w, trial }: Placing, refusal: RefusedNodes): Clause {
  const { name, taints = [] } = refusal.on[0]!;
  const { tolerations = [] } = trial.findings.pod.pod.spec ?? {};
  const taint = untoleratedTaint(taints, tolerations)!;
  const head = taintHead(refusal);
  if (isCondition(taint)) return { head, field: [] };
  const counterparts = [{ object: `Node/${name}`, field: ['spec', 'taints'] }];
  const near = tolerations.findIndex(({ key }) => key === taint.key);
  if (near < 0) return { head, field: [...w.field, 'tolerations'], counterparts };
  const { effect, operator = 'Equal', value } = tolerations[near]!;
  const ofValue = operator === 'Equal' ? ['value', value] : ['operator', operator];
  const [part, written] = effect && effect !== taint.effect ? ['effect', effect] : ofValue;
  const differs = {
    en: `Its toleration for that key has the \`${part}\` ${code(written || '""')}.`,
    ko: `같은 키의 톨러레이션은 \`${part}\` 값이 ${code(written || '""')}입니다.`,
  };
  return { head, details: [differs], field: [...w.field, 'tolerations', near], counterparts };
}

/** Explains cordoned nodes. */
export function cordonClause(_: Placing, { on }: RefusedNodes): Clause {
  const { en, ko, verb } = nodeList(on);
  const head = {
    en: `${en} ${verb('is', 'are')} cordoned.`,
    ko: `${ko}[은/는] 새 Pod를 받지 않습니다(cordon).`,
  };
  const counterparts = [{ object: `Node/${on[0]!.name}`, field: ['spec', 'unschedulable'] }];
  return { head, field: [], counterparts };
}

/** Explains nodes that the Pod does not select. */
export function unselectedClause({ trial }: Placing, { on, kind }: RefusedNodes): Clause {
  const { pod } = trial.findings.pod;
  if (kind === 'pinned' && controllerOf(pod)?.kind === 'DaemonSet') return { head: ONE_NODE };
  const labels = code(labelTexts(pod.spec?.nodeSelector ?? {}).join(','));
  const rule =
    kind === 'selector'
      ? { en: `node selector ${labels}`, ko: `노드 셀렉터 ${labels}` }
      : { en: 'node affinity', ko: '노드 어피니티' };
  const { en, ko } = nodeList(on);
  const head = {
    en: `The Pod's ${rule.en} excludes ${en}.`,
    ko: `Pod의 ${rule.ko} 때문에 ${ko}[이/가] 제외됩니다.`,
  };
  return { head };
}

/** Explains nodes on which a `hostPort` is taken. */
export function portClause({ w }: Placing, { on, subject, pods = [] }: RefusedNodes): Clause {
  const { en, ko } = nodeList(on);
  const head = {
    en: `The host port ${code(subject)} is taken on ${en}.`,
    ko: `${ko}에서는 호스트 포트 ${code(subject)}[이/가] 이미 쓰이고 있습니다.`,
  };
  const holders = on.flatMap((node) => node.pods.filter((p) => pods.some((r) => r.key === p.key)));
  const names = listedNames(holders.map(({ pod }) => podName(w, pod)));
  const users = { en: `It is used by ${names.en}.`, ko: `쓰고 있는 Pod는 ${names.ko}입니다.` };
  const hostNetwork = {
    en: 'With `hostNetwork`, every `containerPort` is a host port.',
    ko: '`hostNetwork`를 쓰면 모든 `containerPort`가 호스트 포트가 됩니다.',
  };
  return { head, details: w.spec.hostNetwork ? [users, hostNetwork] : [users] };
}

/** Explains the other refusals, in the scheduler's words if nothing more is known. */
export function otherClause({ w, trial }: Placing, { on, reason }: RefusedNodes): Clause {
  const these = nodeList(on);
  const [, sentence, ...field] = PLAIN_REASONS.find(([words]) => words.test(reason)) ?? [];
  if (sentence) return { head: sentence(these), field: [...w.field, ...field] };
  if (reason.includes('required features')) {
    const declared = on[0]!.node.status?.declaredFeatures;
    const feature = requiredFeatures(trial.findings.pod.pod).find((f) => !declared?.includes(f))!;
    const head = {
      en: `The Pod needs the feature ${code(feature)}, which ${these.en} ${these.verb('does', 'do')} not declare.`,
      ko: `이 Pod에 필요한 ${code(feature)} 기능을 ${these.ko}[은/는] 지원하지 않습니다.`,
    };
    return { head, field: [...w.field, 'containers'] };
  }
  const words = plain(reason, MESSAGE_MAX);
  const head = {
    en: `The scheduler rejects ${these.en}: ${words}.`,
    ko: `스케줄러가 ${these.ko}[을/를] 제외합니다: ${words}.`,
  };
  return { head };
}
