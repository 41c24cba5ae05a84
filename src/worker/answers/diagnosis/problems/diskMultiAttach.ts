import type { Pod } from '../../../../engine/api/core/pod/fields.ts';
import { rolloutOf } from '../../../../engine/api/helpers/rollout.ts';
import type { Worded } from '../../../../protocol/problems.ts';
import { objectKey } from '../../../read/StoredObjects.ts';
import { statusOf } from '../../../rows/nodeRow.ts';
import { liveUsers } from '../../storage/StorageLookup.ts';
import type { Fault, Rule } from '../Rule.ts';
import { volumeField } from '../storage/claimField.ts';
import type { TakenDisk } from '../storage/takenDisks.ts';
import { awaitedDisks } from '../storage/takenDisks.ts';
import { useRecreate } from '../storage/useRecreate.ts';
import { code } from '../wording.ts';
import type { WorkloadSubject } from '../WorkloadSubject.ts';

function faultOf(w: WorkloadSubject, { pod, claim, nodeName }: TakenDisk, holder: Pod): Fault {
  const name = code(claim.metadata?.name ?? '');
  const says = (en: string, ko: string): Worded => ({
    en: `**Multi-Attach error: the ReadWriteOnce disk of ${name} is attached to ${nodeName}.** ${en}`,
    ko: `**Multi-Attach 오류: ${name}의 ReadWriteOnce 디스크가 ${nodeName}에 연결되어 있습니다.** ${ko}`,
  });
  const field = volumeField(w, pod, objectKey(claim));
  if (!w.allPods.includes(holder)) {
    const user = holder.metadata?.name;
    return {
      field,
      says: says(
        `The Pod ${user} uses it there, and this Pod is on another node.`,
        `그 노드의 Pod ${user}[이/가] 쓰고 있어서 다른 노드에서는 쓸 수 없습니다.`,
      ),
    };
  }
  if (w.kind !== 'Deployment' || rolloutOf(w.object).wanted > 1) {
    return {
      field: w.isJob || w.kind === 'DaemonSet' ? field : ['spec', 'replicas'],
      says: says(
        'Replicas on other nodes need a claim each, as in a StatefulSet, or a file server.',
        '다른 노드의 레플리카에는 StatefulSet처럼 전용 PVC를 주거나 파일 서버를 써야 합니다.',
      ),
    };
  }
  return {
    field: ['spec', 'strategy', 'type'],
    says: says(
      'The old Pod keeps it until the new Pod is ready.',
      '이전 Pod는 새 Pod가 준비될 때까지 디스크를 놓지 않습니다.',
    ),
    action: useRecreate(w.key),
  };
}

export const diskMultiAttach: Rule<'workload'> = {
  id: 'disk-multi-attach',
  of: 'workload',
  find: (w) =>
    awaitedDisks(w).flatMap((disk) => {
      const { pod, claim, node, nodeName } = disk;
      // Without a Pod that stays, the disk is only being handed over.
      const holder = liveUsers(w.evidence, claim).find(({ spec }) => spec?.nodeName === nodeName);
      if (!holder || statusOf(node) !== 'Ready') return [];
      const storage = objectKey(claim);
      return { ...faultOf(w, disk, holder), pods: [pod], other: storage, storage };
    }),
};
