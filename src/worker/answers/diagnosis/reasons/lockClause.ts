import { rolloutOf } from '../../../../engine/api/helpers/rollout.ts';
import type { ExitReasons } from '../../../../engine/sim/FailureReason.ts';
import { objectKey } from '../../../read/StoredObjects.ts';
import { useRecreate } from '../storage/useRecreate.ts';
import type { Clause } from './Clause.ts';
import type { ContainerPlaces } from './ContainerPlaces.ts';

/** Returns the clause for a data directory that another server has locked. */
export function lockClause(
  p: ContainerPlaces,
  { path, holder }: ExitReasons['dataLocked'],
): Clause {
  const w = p.workload;
  const name = holder.startsWith(`${w.namespace}/`) ? holder.split('/')[1] : holder;
  const en = `the Pod ${name} has locked ${p.quote(path)}`;
  const ko = `Pod ${name}[이/가] ${p.quote(path)}[을/를] 잠그고 있습니다`;
  const mount = p.mount(path);
  const volume = mount?.volumeField ?? mount?.at() ?? p.command;
  const isReplica =
    /^(?:Deployment|StatefulSet|Replica)/.test(w.kind) &&
    !mount?.volume?.emptyDir &&
    w.allPods.some((pod) => objectKey(pod) === `Pod/${holder}`);
  if (isReplica && rolloutOf(w.object).wanted > 1)
    return {
      at: { object: w.key, field: ['spec', 'replicas'] },
      also: [volume],
      en: `${en}. Run one replica, or give each its own claim`,
      ko: `${ko}. 레플리카를 하나로 줄이거나 각각에 전용 PVC를 주세요`,
    };
  if (isReplica && w.kind === 'Deployment' && w.oldPods.length > 0)
    return {
      at: { object: w.key, field: ['spec', 'strategy', 'type'] },
      en: `${en}, and runs until the new Pod is ready`,
      ko: `${ko}. 그 Pod는 새 Pod가 준비될 때까지 종료되지 않습니다`,
      action: useRecreate(w.key),
    };
  return {
    at: volume,
    en: `${en}. Each server needs its own volume`,
    ko: `${ko}. 서버마다 전용 볼륨이 필요합니다`,
  };
}
