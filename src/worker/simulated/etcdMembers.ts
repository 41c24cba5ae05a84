import { hostAndPort } from '../../engine/api/etcdUrls.ts';
import type { Cluster } from '../../engine/Cluster.ts';
import type { EtcdActor } from '../../engine/etcd/EtcdActor.ts';
import type { EtcdCluster, Member } from '../../engine/etcd/members/EtcdCluster.ts';
import { majorityOf, votersOf } from '../../engine/etcd/members/EtcdCluster.ts';
import { appliedCluster } from '../../engine/etcd/members/newestProcess.ts';

/** A member of etcd and where it runs. */
export interface PlacedMember extends Member {
  /** Is undefined while no machine has its data. */
  readonly process: EtcdActor | undefined;
  /** Its process's machine, or else the machine or the host of its peer URL. */
  readonly machine: string;
}

function placed(c: Cluster, cluster: EtcdCluster, member: Member): PlacedMember {
  const process = c.etcds.find(
    ({ etcd: { state } }) => state.id === member.id && state.cluster.id === cluster.id,
  );
  if (process) return { ...member, process, machine: process.machine };
  const [host] = hostAndPort(member.peerUrls[0] ?? '');
  return { ...member, process, machine: c.machines.find((m) => m.ip === host)?.name ?? host };
}

/** Returns the members of a configuration of etcd, by default of the newest, in the order of their addition. */
export function etcdMembers(
  c: Cluster,
  cluster = appliedCluster(c.etcds),
): readonly PlacedMember[] {
  return cluster.members.map((member) => placed(c, cluster, member));
}

/** Returns the number of voters that etcd has now, and how many of them make a majority. */
export function etcdMajority(c: Cluster): { readonly voters: number; readonly quorum: number } {
  const voters = votersOf(appliedCluster(c.etcds));
  return { voters, quorum: majorityOf(voters) };
}

/** Returns whether a process of etcd can talk to none of the other members. */
export function isCutOff(own: EtcdActor, members: readonly PlacedMember[]): boolean {
  const others = members.flatMap(({ process }) => (process && process !== own ? process : []));
  if (others.length === 0) return false;
  return own.etcd.state.settings.peerError !== '' || others.every((o) => own.sim.silent(own, o));
}
