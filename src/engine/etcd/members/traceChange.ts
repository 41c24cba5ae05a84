import { hostAndPort } from '../../api/etcdUrls.ts';
import type { Actor } from '../../sim/Actor.ts';
import type { MemberChange } from '../EtcdApi.ts';
import type { Changed } from './changeMembers.ts';
import type { EtcdCluster } from './EtcdCluster.ts';
import { majorityOf, votersOf } from './EtcdCluster.ts';

/** Traces an applied change of members, with the majority in `num` and the voters in `body`. */
export function traceChange(
  actor: Actor,
  { type }: MemberChange,
  before: EtcdCluster,
  { cluster, key }: Changed,
): void {
  if (type === 'memberUpdate') return;
  const { name, peerUrls, isLearner } = [...cluster.members, ...before.members].find(
    (m) => m.key === key,
  )!;
  const added = isLearner ? 'LearnerAdded' : 'VoterAdded';
  const verb = {
    memberAdd: added,
    memberPromote: 'LearnerPromoted',
    memberRemove: 'MemberRemoved',
  }[type];
  const object = name || hostAndPort(peerUrls[0] ?? '')[0];
  const voters = votersOf(cluster);
  actor.sim.note(actor, { kind: 'work', verb, object, num: majorityOf(voters), body: `${voters}` });
}
