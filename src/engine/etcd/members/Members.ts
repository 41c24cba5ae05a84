import type { Actor } from '../../sim/Actor.ts';
import { SECOND } from '../../sim/time.ts';
import type {
  EtcdErrorReason,
  EtcdRequest,
  MemberChange,
  MemberError,
  Proposal,
} from '../EtcdApi.ts';
import type { StoreState } from '../mvcc/Store.ts';
import type { Message } from '../raft/Message.ts';
import type { RaftState } from '../raft/RaftState.ts';
import type { EtcdSettings } from '../startup/EtcdSettings.ts';
import { installedSettings } from '../startup/EtcdSettings.ts';
import type { Changed } from './changeMembers.ts';
import { changeMembers, isMemberChange } from './changeMembers.ts';
import type { EtcdCluster, Host, Member } from './EtcdCluster.ts';
import { editMember, newCluster, votersOf } from './EtcdCluster.ts';
import type { Contact } from './strictCheck.ts';
import { strictCheck } from './strictCheck.ts';
import { arePeersInDate } from '../startup/EtcdSettings.ts';
import { equalJson } from '../../go/json/jsonValue.ts';

/** Age from which a connection counts as healthy. Models: etcdserver HealthInterval */
const HEALTH_US = 5 * SECOND;

/** Share of the leader's log that a learner needs for its promotion. Models: readyPercentThreshold */
const READY_SHARE = 0.9;

/** The part of a process's state that concerns the members. */
export interface MembersState extends Record<string, unknown> {
  cluster: EtcdCluster;
  /** Those of its last start. */
  settings: EtcdSettings;
  startedAt: number;
  /** The earliest time of its next attempt to publish its name and addresses. */
  publishAt: number;
}

type State = RaftState & StoreState & MembersState;

/** An etcd process as the others see it. */
export type Peer = Actor & { readonly etcd: { readonly state: State } };

/** Returns the state of a process that kubeadm has set up. */
export function newMembersState(host: Host, founders: readonly Host[]): MembersState {
  const members = founders.map(({ name, ip }) => ({
    name,
    peerUrls: [`https://${ip}:2380`],
    clientUrls: [`https://${ip}:2379`],
  }));
  return {
    cluster: newCluster(members),
    settings: installedSettings(host),
    startedAt: 0,
    publishAt: 0,
  };
}

/** How a process's settings compare with its record as a member. Both are immutable. */
interface Agreement {
  readonly cluster: EtcdCluster;
  readonly settings: EtcdSettings;
  /** It listens at one of the record's peer URLs. Without a record it is answered at the address that it gave. */
  readonly listens: boolean;
  /** The record has its name and client URLs. */
  readonly isPublished: boolean;
}

function agreementOf(cluster: EtcdCluster, { id, settings }: State): Agreement {
  const member = cluster.members.find((m) => m.id === id);
  const listens = member?.peerUrls.some((url) => settings.peerUrls.includes(url)) ?? true;
  const isPublished =
    member?.name === settings.name && equalJson(member.clientUrls, settings.advertisedUrls);
  return { cluster, settings, listens, isPublished };
}

/**
 * A member's relation to the others: which process is which member, who reaches whom, and which
 * changes it accepts. Reduced: the state of a connection is read from its two ends.
 * Models: etcd server/etcdserver/api/membership, rafthttp
 */
export class Members {
  readonly #actor: Actor;
  readonly #state: State;
  readonly #peers: () => readonly Peer[];
  /** Derived, by member id: each message of Raft needs them. */
  readonly #agreements: (Agreement | undefined)[] = [];

  constructor(actor: Actor, state: State, peers: () => readonly Peer[]) {
    this.#actor = actor;
    this.#state = state;
    this.#peers = peers;
  }

  /** Returns its own record; undefined when it is no member. */
  own(): Member | undefined {
    const { id, cluster } = this.#state;
    return cluster.members.find((m) => m.id === id);
  }

  /** Returns the process that has a member's data, running or not. */
  process(id: number): Peer | undefined {
    const cluster = this.#state.cluster.id;
    for (const peer of this.#peers()) {
      const { state } = peer.etcd;
      if (state.id === id && state.cluster.id === cluster) return peer;
    }
    return undefined;
  }

  /** Returns the process of each voter. */
  voters(): readonly (Peer | undefined)[] {
    return this.#state.peers.map((id) => this.process(id));
  }

  /** Returns the lowest applied index of the members that have data. */
  leastApplied(): number {
    let least = this.#state.applied;
    for (const { id } of this.#state.cluster.members)
      least = Math.min(least, this.process(id)?.etcd.state.applied ?? least);
    return least;
  }

  /** Returns the process that gets a message. A snapshot needs a connection that the sender opens. */
  receiver({ to, type }: Message): Peer | undefined {
    const peer = this.process(to);
    if (!peer || !this.connects(peer)) return undefined;
    return type !== 'MsgSnap' || this.#agreement(peer.etcd.state).listens ? peer : undefined;
  }

  /** Returns whether the settings allow a connection to a process. Either end may open it. */
  connects({ etcd: { state }, sim }: Peer): boolean {
    if (state.settings.peerError !== '' || this.#state.settings.peerError !== '') return false;
    if (!arePeersInDate(state.settings, this.#state.settings, sim.now)) return false;
    return this.#agreement(state).listens || this.#agreement(this.#state).listens;
  }

  /** Returns whether it has applied its own removal, or reaches a member that has. */
  isRemoved(): boolean {
    const { id, cluster } = this.#state;
    for (const peer of this.#peers()) {
      const other = peer.etcd.state.cluster;
      if (other.removed.length === 0) continue;
      if (other.removed.includes(id) && other.id === cluster.id && this.#reaches(peer)) return true;
    }
    return false;
  }

  /** Returns why a request is refused before it is proposed. */
  refusal(r: EtcdRequest): EtcdErrorReason | undefined {
    const s = this.#state;
    if (s.learners.length > 0 || s.peers.length === 0) {
      const isLocal = r.type === 'range' && r.serializable === true;
      if (!isLocal && this.own()?.isLearner) return 'learner';
    }
    if (!isMemberChange(r)) return undefined;
    if (r.type === 'memberPromote') {
      if (s.role !== 'leader') return undefined;
      const learner = s.cluster.members.find((m) => m.key === r.key);
      if (!learner) return 'memberNotFound';
      if (s.progress[learner.id - 1]!.match < READY_SHARE * s.stable) return 'learnerNotReady';
    }
    return s.settings.isStrict ? strictCheck(s.cluster, r, (m) => this.#contact(m)) : undefined;
  }

  /** Returns the result of a committed change. */
  changed(change: MemberChange): Changed | MemberError {
    const { cluster } = this.#state;
    const result = changeMembers(cluster, change);
    if (typeof result === 'string' || votersOf(result.cluster) === votersOf(cluster)) return result;
    return { ...result, cluster: { ...result.cluster, formerVoters: votersOf(cluster) } };
  }

  /** Returns the proposal of its name and client URLs, once a second while the record differs. */
  duePublication(): Proposal | undefined {
    const s = this.#state;
    if (this.#agreement(s).isPublished || s.lead === 0 || this.#actor.now < s.publishAt)
      return undefined;
    const { name, advertisedUrls: clientUrls } = s.settings;
    s.publishAt = this.#actor.now + SECOND;
    const request: EtcdRequest = { type: 'memberPublish', name, clientUrls };
    return { member: s.id, serial: 0, request, cause: 0, root: 0 };
  }

  /** Applies a member's publication. */
  publish(id: number, { name, clientUrls }: Pick<Member, 'name' | 'clientUrls'>): void {
    this.#state.cluster = editMember(this.#state.cluster, id, { name, clientUrls });
  }

  #agreement(process: State): Agreement {
    const { cluster } = this.#state;
    const known = this.#agreements[process.id];
    if (known?.cluster === cluster && known.settings === process.settings) return known;
    return (this.#agreements[process.id] = agreementOf(cluster, process));
  }

  #reaches(peer: Peer): boolean {
    const actor = this.#actor;
    return peer === actor || (peer.up && !actor.sim.silent(actor, peer) && this.connects(peer));
  }

  #contact({ id }: Member): Contact {
    if (id === this.#state.id) return 'steady';
    const peer = this.process(id);
    if (!peer || !this.#reaches(peer)) return 'none';
    const since = Math.max(peer.etcd.state.startedAt, this.#state.startedAt);
    return this.#actor.now - since > HEALTH_US ? 'steady' : 'recent';
  }
}
