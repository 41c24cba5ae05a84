import type { Node, Taint } from '../../../../engine/api/core/node/fields.ts';
import { tolerates } from '../../../../engine/api/helpers/tolerates.ts';
import { CORDON_TAINT } from '../../../../engine/api/helpers/taintSpec.ts';
import type { Rule } from '../Rule.ts';
import { kubectlFor } from '../symptomOf.ts';
import { timeOf } from '../times.ts';
import { followedBy } from '../wording.ts';

const TOLERATED = {
  en: 'This toleration also covers the taint of a cordon. Limit it with a `key`.',
  ko: '이 톨러레이션은 cordon의 테인트까지 허용합니다. `key`로 범위를 좁히세요.',
};

const PINNED = {
  en: '`nodeName` bypasses the scheduler. Use a `nodeSelector` instead.',
  ko: '`nodeName`은 스케줄러를 거치지 않습니다. 대신 `nodeSelector`를 쓰세요.',
};

const cordonOf = ({ spec }: Node): Taint | undefined =>
  spec?.unschedulable ? spec.taints?.find(({ key }) => key === CORDON_TAINT.key) : undefined;

/** A workload's new Pod has come to a cordoned node, so a drain does not empty that. */
export const cordonIgnored: Rule<'workload'> = {
  id: 'cordon-ignored',
  of: 'workload',
  tone: 'amber',
  find(w) {
    const { nodeName, tolerations = [] } = w.spec;
    // A toleration that names the taint is meant for it.
    const index = tolerations.findIndex((one) => !one.key && tolerates(one, CORDON_TAINT));
    if ((index < 0 && !nodeName) || w.kind === 'Pod' || w.kind === 'DaemonSet') return [];
    return w.evidence.list<Node>('Node').flatMap((node) => {
      const [name, since] = [node.metadata?.name, cordonOf(node)?.timeAdded];
      const pods = w.pods.filter(
        ({ spec, metadata }) =>
          since && spec?.nodeName === name && timeOf(metadata?.creationTimestamp) >= timeOf(since),
      );
      if (pods.length === 0) return [];
      const lead = {
        en: `**A new Pod of ${w.name} runs on the cordoned node ${name},** so a drain does not empty it.`,
        ko: `**${w.name}의 새 Pod가 cordon한 ${name}에 배정되어** 드레인으로 노드를 비울 수 없습니다.`,
      };
      return {
        field: [...w.field, ...(nodeName ? ['nodeName'] : ['tolerations', index])],
        says: followedBy(lead, nodeName ? PINNED : TOLERATED),
        symptom: kubectlFor(w.key, 'get pods -o wide'),
        pods,
        breaks: [],
      };
    });
  },
};
