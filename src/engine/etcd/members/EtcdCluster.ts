import { hashHex, hashString } from '../../sim/hash.ts';

/** A machine's name and address. */
export interface Host {
  readonly name: string;
  readonly ip: string;
}

/** A member as its cluster records it. Models: etcd membership.Member */
export interface Member {
  /** Its number in Raft. */
  readonly id: number;
  /** Its ID as etcd prints it. */
  readonly key: string;
  /** Is '' until it has started for the first time. */
  readonly name: string;
  readonly peerUrls: readonly string[];
  readonly clientUrls: readonly string[];
  readonly isLearner: boolean;
}

/** The members of a cluster; replicated like the store. Models: etcd membership.RaftCluster */
export interface EtcdCluster {
  /** Is '' for a process that has no data yet. */
  readonly id: string;
  readonly members: readonly Member[];
  /** The numbers of former members. */
  readonly removed: readonly number[];
  /** The number of voters before it last changed; for display only. */
  readonly formerVoters?: number;
}

/** Returns an ID as etcd prints it. Reduced: it is another hash than etcd's. */
export const etcdId = (text: string): string => hashHex(hashString(text));

/** Returns a new cluster. Processes with the same names and token compute the same IDs. */
export function newCluster(
  founders: readonly Pick<Member, 'name' | 'peerUrls' | 'clientUrls'>[],
  token = '',
): EtcdCluster {
  const members = founders.map((m, i) => ({
    ...m,
    id: i + 1,
    key: etcdId(m.name + token),
    isLearner: false,
  }));
  const id = members.length === 0 ? '' : etcdId(members.map((m) => m.key).join());
  return { id, members, removed: [] };
}

/** Returns the number of members that have a vote. */
export const votersOf = ({ members }: EtcdCluster): number =>
  members.filter((m) => !m.isLearner).length;

/** Returns a cluster without the members that fail a test. */
export function keepMembers(cluster: EtcdCluster, stays: (m: Member) => boolean): EtcdCluster {
  const gone = cluster.members.filter((m) => !stays(m)).map((m) => m.id);
  return {
    ...cluster,
    members: cluster.members.filter(stays),
    removed: [...cluster.removed, ...gone],
  };
}

/** Returns a cluster with other values in one member. */
export function editMember(cluster: EtcdCluster, id: number, edit: Partial<Member>): EtcdCluster {
  return { ...cluster, members: cluster.members.map((m) => (m.id === id ? { ...m, ...edit } : m)) };
}

/** Returns the number of votes that make a majority. */
export const majorityOf = (voters: number): number => (voters >> 1) + 1;

/** Returns the members in the order of their IDs, as etcd lists them. */
export function sortedMembers({ members }: EtcdCluster): readonly Member[] {
  return members.toSorted((a, b) => (a.key < b.key ? -1 : 1));
}
