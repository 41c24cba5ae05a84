import type { MemberChange, MemberError } from '../EtcdApi.ts';
import type { EtcdCluster, Member } from './EtcdCluster.ts';
import { majorityOf } from './EtcdCluster.ts';

/** A member's connection to another: none, younger than 5 s, or older. */
export type Contact = 'none' | 'recent' | 'steady';

const started = (members: readonly Member[]): number => members.filter((m) => m.name !== '').length;

/**
 * Returns why a change could leave the cluster without a working majority. The member that gets the
 * request decides, by its own connections. A cluster of one may always add a second voter.
 * Models: etcd --strict-reconfig-check (mayAddMember, mayPromoteMember, mayRemoveMember)
 */
export function strictCheck(
  { members }: EtcdCluster,
  change: MemberChange,
  contact: (m: Member) => Contact,
): MemberError | undefined {
  const voters = members.filter((m) => !m.isLearner);
  const steady = voters.filter((m) => contact(m) === 'steady').length;
  const larger = majorityOf(voters.length + 1);
  switch (change.type) {
    case 'memberAdd': {
      const isSecond = voters.length === 1 && started(voters) === 1;
      if (!change.isLearner && !isSecond && started(voters) < larger) return 'notEnoughStarted';
      return steady < voters.length ? 'unhealthy' : undefined;
    }
    case 'memberPromote':
      return started(voters) + 1 < larger ? 'notEnoughStarted' : undefined;
    case 'memberRemove': {
      const member = members.find((m) => m.key === change.key);
      if (member?.isLearner) return undefined;
      const rest = voters.filter((m) => m !== member);
      if (started(rest) < majorityOf(rest.length)) return 'notEnoughStarted';
      if (!member || contact(member) === 'none') return undefined;
      return steady - 1 < majorityOf(rest.length) ? 'unhealthy' : undefined;
    }
    case 'memberUpdate':
      return undefined;
  }
}
