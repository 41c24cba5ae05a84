import type { Cluster } from '../../../engine/Cluster.ts';
import { appliedCluster } from '../../../engine/etcd/members/newestProcess.ts';
import type { Actor } from '../../../engine/sim/Actor.ts';
import type { Condition, MemberState } from '../../../protocol/failover.ts';
import type { PlacedMember } from '../../simulated/etcdMembers.ts';
import { etcdMembers } from '../../simulated/etcdMembers.ts';

const UNSTARTED = {
  role: 'follower',
  term: 0,
  lead: -1,
  timeout: 0,
  left: 0,
  reaches: [],
} as const;

/** Returns the condition of a process among its peers on the other control-plane machines. */
export function conditionOf(c: Cluster, process: Actor, peers: readonly Actor[]): Condition {
  if (!process.up) return c.actorsOn(process.machine).some((a) => a.up) ? 'stopped' : 'off';
  const isCut = peers.length > 1 && peers.every((p) => p === process || c.sim.silent(process, p));
  return isCut ? 'cut' : 'up';
}

/** Returns the present state of these members of etcd, which may have been removed or promoted since. */
export function memberStates(
  c: Cluster,
  members: readonly PlacedMember[] = etcdMembers(c),
): readonly MemberState[] {
  const present = appliedCluster(c.etcds).members;
  const records = members.map(({ id }) => present.find((m) => m.id === id));
  const processes = members.flatMap((m) => m.process ?? []);
  return members.map(({ machine, process: m }, i): MemberState => {
    const isLearner = records[i]?.isLearner ?? false;
    if (!m) return { machine, isLearner, condition: 'unstarted', ...UNSTARTED };
    if (!records[i]) return { machine, isLearner, condition: 'removed', ...UNSTARTED };
    const { role, term, lead, randomizedTimeout, electionElapsed } = m.etcd.state;
    const isReached = ({ process: p }: PlacedMember): boolean =>
      m.up && p?.up === true && (p === m || (!c.sim.silent(m, p) && m.etcd.members.connects(p)));
    return {
      machine,
      isLearner,
      condition: conditionOf(c, m, processes),
      role: m.up ? role : 'follower',
      term,
      lead: m.up ? members.findIndex(({ id }) => id === lead) : -1,
      timeout: randomizedTimeout,
      left: randomizedTimeout - electionElapsed,
      reaches: members.flatMap((p, j) =>
        isReached(p) && records[j]?.isLearner === false ? [j] : [],
      ),
    };
  });
}
