import type { EtcdRequest, MemberChange, MemberError } from '../EtcdApi.ts';
import type { EtcdCluster } from './EtcdCluster.ts';
import { editMember, etcdId, keepMembers } from './EtcdCluster.ts';

/** A cluster after a change, and the member that was changed. */
export interface Changed {
  readonly cluster: EtcdCluster;
  readonly key: string;
}

/** Returns whether a request is a configuration change of Raft. */
export function isMemberChange(r: EtcdRequest): r is MemberChange {
  return (
    r.type === 'memberAdd' ||
    r.type === 'memberPromote' ||
    r.type === 'memberRemove' ||
    r.type === 'memberUpdate'
  );
}

const isTaken = (cluster: EtcdCluster, urls: readonly string[], except = ''): boolean =>
  cluster.members.some((m) => m.key !== except && m.peerUrls.some((url) => urls.includes(url)));

function added(
  cluster: EtcdCluster,
  { peerUrls, isLearner }: Extract<MemberChange, { type: 'memberAdd' }>,
): Changed | MemberError {
  const { members, removed } = cluster;
  if (isTaken(cluster, peerUrls)) return 'peerUrlExists';
  if (isLearner && members.some((m) => m.isLearner)) return 'tooManyLearners';
  const id = members.length + removed.length + 1;
  const key = etcdId(`${cluster.id} ${id} ${peerUrls.join()}`);
  const member = { id, key, name: '', peerUrls, clientUrls: [], isLearner };
  return { cluster: { ...cluster, members: [...members, member] }, key };
}

/**
 * Applies a committed change, or returns why it has no effect; every member gets the same result.
 * Models: etcd membership.RaftCluster ValidateConfigurationChange
 */
export function changeMembers(cluster: EtcdCluster, change: MemberChange): Changed | MemberError {
  if (change.type === 'memberAdd') return added(cluster, change);
  const { key } = change;
  const member = cluster.members.find((m) => m.key === key);
  if (!member) return 'memberNotFound';
  if (change.type === 'memberUpdate') {
    const { peerUrls } = change;
    if (isTaken(cluster, peerUrls, key)) return 'peerUrlExists';
    return { cluster: editMember(cluster, member.id, { peerUrls }), key };
  }
  if (change.type === 'memberPromote') {
    if (!member.isLearner) return 'notLearner';
    return { cluster: editMember(cluster, member.id, { isLearner: false }), key };
  }
  const rest = keepMembers(cluster, (m) => m !== member);
  return rest.members.every((m) => m.isLearner) ? 'notEnoughStarted' : { cluster: rest, key };
}
