import type { Pod } from '../../../../engine/api/core/pod/fields.ts';
import { ContainerPlaces } from '../reasons/ContainerPlaces.ts';
import { faultWith } from '../reasons/explainEnding.ts';
import { lockClause } from '../reasons/lockClause.ts';
import type { Rule } from '../Rule.ts';
import type { LockedOut } from '../storage/lockedOut.ts';
import { lockedOut } from '../storage/lockedOut.ts';
import { timeOf } from '../times.ts';
import type { WorkloadSubject } from '../WorkloadSubject.ts';

/** Without a readiness probe, a rolling update deletes the old Pod within this time. */
const HANDOVER_S = 10;

function isLasting({ evidence, object }: WorkloadSubject, { lock, status }: LockedOut): boolean {
  const holder = evidence.get<Pod>(`Pod/${lock.holder}`);
  if (holder?.status?.phase !== 'Running' || holder.metadata?.deletionTimestamp) return false;
  if (status.restartCount) return true;
  const { startedAt } = status.state?.running ?? {};
  const { minReadySeconds = 0 } = object.spec as { readonly minReadySeconds?: number };
  return Boolean(startedAt) && evidence.hasPassed(timeOf(startedAt), HANDOVER_S + minReadySeconds);
}

export const dataLocked: Rule<'workload'> = {
  id: 'data-locked',
  of: 'workload',
  find: (w) =>
    lockedOut(w)
      .filter((c) => isLasting(w, c))
      .map((c) => {
        const lead = {
          en: `**A server of ${w.name} cannot start**`,
          ko: `**${w.name}의 서버가 시작하지 못합니다.**`,
        };
        const clause = lockClause(new ContainerPlaces(w, c), c.lock);
        return { ...faultWith(lead, clause), pods: [c.pod], storage: w.key };
      }),
};
