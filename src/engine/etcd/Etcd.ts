import type { Actor, Part, StopKind } from '../sim/Actor.ts';
import { PMap } from '../sim/PMap.ts';
import type { Prng } from '../sim/Prng.ts';
import type { StepsOf } from '../sim/Steps.ts';
import { MS } from '../sim/time.ts';
import type { TraceInfo } from '../sim/Trace.ts';
import type { EtcdCall, EtcdErrorReason, EtcdResponse, MemberChange, Proposal } from './EtcdApi.ts';
import type { WatchRecord } from './EtcdWatches.ts';
import { EtcdWatches } from './EtcdWatches.ts';
import type { StoreRoots, StoreState } from './mvcc/Store.ts';
import { newStoreState, Store } from './mvcc/Store.ts';
import { firstKept } from './firstKept.ts';
import type { MemberStatus } from './MemberStatus.ts';
import { isMemberChange } from './members/changeMembers.ts';
import type { EtcdCluster, Host } from './members/EtcdCluster.ts';
import type { MembersState, Peer } from './members/Members.ts';
import { Members, newMembersState } from './members/Members.ts';
import { traceChange } from './members/traceChange.ts';
import { StoreRequests } from './StoreRequests.ts';
import type { DataState } from './startup/DataState.ts';
import { newDataState } from './startup/DataState.ts';
import type { EtcdExit } from './startup/etcdLog.ts';
import { lostLogExit, removedExit } from './startup/etcdLog.ts';
import { excessiveSize, writtenBytes } from './requestSize.ts';
import { streamOf } from './raft/streamOf.ts';
import { traceOf } from './raft/traceOf.ts';
import type { Message, RaftSnapshot } from './raft/Message.ts';
import type { RaftHost } from './raft/Raft.ts';
import { Raft } from './raft/Raft.ts';
import type { RaftState } from './raft/RaftState.ts';
import { newRaftState } from './raft/RaftState.ts';
import type { RoleSpan } from './RoleSpan.ts';
import { withSpan } from './RoleSpan.ts';
import { traceRole } from './traceRole.ts';

/** Tick of Raft's clock: the heartbeat interval. */
export const TICK_US = 100 * MS;

/** Ticks between two checks for expired leases. Models: etcd server/lease lessor.runLoop */
const LEASE_CHECK_TICKS = 5;

/** Timeout of a proposal. Models: etcdserver ReqTimeout */
export const REQUEST_TIMEOUT_US = 7_000 * MS;

const NO_MESSAGES: readonly Message[] = [];

/** The place of an etcd process among the others. */
export interface EtcdPlace {
  /** The address of its machine. */
  readonly ip: string;
  /** The members that exist at the boot. Any other process has no data before its first start. */
  readonly founders: readonly Host[];
  /** Returns all etcd processes, members or not. */
  readonly peers: () => readonly Peer[];
}

/** The data of a Raft snapshot. One of an earlier release has no cluster. */
interface SnapshotData extends StoreRoots {
  readonly cluster?: EtcdCluster;
}

interface Waiting {
  readonly call: EtcdCall;
  readonly deadline: number;
  readonly cause: number;
  readonly root: number;
}

interface WaitingRead extends Waiting {
  /** ReadIndex round it belongs to; 0 until one was started for it. */
  round: number;
  /** Index at which it may be answered; -1 until confirmed. */
  index: number;
}

/** A write to disk under way. */
interface Save {
  readonly index: number;
  readonly logTerm: number;
  readonly term: number;
  readonly vote: number;
}

/** A member's state besides Raft and store; the first four are volatile. */
interface ServerState extends Record<string, unknown> {
  saving: boolean;
  held: readonly Message[];
  readonly proposals: PMap<number, Waiting>;
  readonly waitingReads: PMap<number, WaitingRead>;
  readonly watches: PMap<number, WatchRecord>;
  serial: number;
  /** The running ReadIndex round and its deadline; 0 for none. */
  readRound: number;
  readDeadline: number;
  /** Its recent roles, the current one last; for display only. */
  roles: readonly RoleSpan[];
}

declare module '../sim/Steps.ts' {
  interface Steps extends StepsOf<'etcd', Etcd> {}
}

/**
 * One etcd member: Raft driven by ticks, messages and a disk that takes a while, under the store.
 * While an fsync is in flight further proposals gather, as in etcd, and leave with the next batch.
 * Models: etcd server/etcdserver (raft.go, server.go, v3_server.go)
 */
export class Etcd implements Part, RaftHost {
  readonly state: RaftState & StoreState & ServerState & MembersState & DataState;
  readonly handlers = {
    tick: () => this.#onTick(),
    raft: (m: Message) => this.#onRaft(m),
    saved: (d: Save) => this.#onSaved(d),
    request: (call: EtcdCall) => this.#onRequest(call),
  };
  /** Time that writing the log to disk takes. */
  fsyncUs = 1 * MS;
  readonly raft: Raft;
  readonly store: Store;
  readonly members: Members;
  readonly #actor: Actor;
  readonly #end: (exit: EtcdExit) => void;
  readonly #requests: StoreRequests;
  readonly #watches: EtcdWatches;

  /** `end` ends the process. */
  constructor(actor: Actor, { ip, founders, peers }: EtcdPlace, end: (exit: EtcdExit) => void) {
    this.#actor = actor;
    this.#end = end;
    const id = founders.findIndex(({ name }) => name === actor.machine) + 1;
    const initial = newMembersState({ name: actor.machine, ip }, id === 0 ? [] : founders);
    const ids = initial.cluster.members.map((m) => m.id);
    this.state = {
      ...newRaftState(id, ids),
      ...newStoreState(),
      ...initial,
      ...newDataState(),
      saving: false,
      held: [],
      proposals: new PMap<number, Waiting>(),
      waitingReads: new PMap<number, WaitingRead>(),
      watches: new PMap<number, WatchRecord>(),
      serial: 0,
      readRound: 0,
      readDeadline: 0,
      roles: [],
    };
    this.store = new Store(this.state, peers);
    this.raft = new Raft(this.state, this);
    this.members = new Members(actor, this.state, peers);
    this.#requests = new StoreRequests(actor, this.state, this.store);
    this.#watches = new EtcdWatches(actor, this.state, this.store);
  }

  get prng(): Prng {
    return this.#actor.prng;
  }

  /** Returns the member's status for display. */
  status(): MemberStatus {
    const s = this.state;
    return {
      role: s.role === 'preCandidate' ? 'candidate' : s.role,
      term: s.term,
      lead: s.lead,
      commit: s.commit,
      applied: s.applied,
      revision: s.revision,
      quorum: this.raft.quorum,
      members: s.peers.length,
    };
  }

  onStart(): void {
    const s = this.state;
    s.saving = false;
    s.held = [];
    s.proposals.clear();
    s.waitingReads.clear();
    s.watches.clear();
    s.readRound = 0;
    s.startedAt = this.#actor.now;
    this.raft.restart();
    this.#actor.after(1 + this.prng.int(TICK_US), 'etcd.tick', undefined);
  }

  onStop(how: StopKind): void {
    this.#turn('stopped');
    if (how === 'power') return;
    for (const w of this.state.proposals.values()) this.#fail(w, 'stopped');
    for (const w of this.state.waitingReads.values()) this.#fail(w, 'stopped');
    this.#watches.close('stopped');
  }

  snapshot(): RaftSnapshot {
    const { applied } = this.state;
    const data: SnapshotData = { ...this.store.roots(), cluster: this.state.cluster };
    return { index: applied, term: this.raft.termAt(applied) ?? 0, data };
  }

  restore(snapshot: RaftSnapshot): void {
    const { revision } = this.state;
    const data = snapshot.data as SnapshotData;
    this.store.load(data);
    if (data.cluster) this.configure(data.cluster);
    this.#watches.resume(revision);
  }

  isConfChange(data: unknown): boolean {
    return data !== null && isMemberChange((data as Proposal).request);
  }

  lostLog(commit: number): void {
    this.#end(lostLogExit(commit, this.raft.lastIndex));
  }

  /** Takes a new list of members. */
  configure(cluster: EtcdCluster): void {
    this.state.cluster = cluster;
    const ids = (isLearner: boolean): number[] =>
      cluster.members.filter((m) => m.isLearner === isLearner).map((m) => m.id);
    this.raft.configure(ids(false), ids(true));
  }

  readReady(context: number, index: number): void {
    const s = this.state;
    if (context !== s.readRound) return;
    s.readRound = 0;
    for (const w of this.#reads()) if (w.round === context) w.index = index;
    this.#answerReads();
    this.#startReads();
  }

  leaderChanged(): void {
    this.state.readRound = 0;
    for (const w of this.#reads()) if (w.index < 0) w.round = 0;
    if (this.state.lead === this.state.id) this.#requests.extendLeases();
  }

  #onTick(): void {
    if (this.members.isRemoved()) return this.#end(removedExit(this.#actor.now));
    this.#actor.after(TICK_US, 'etcd.tick', undefined);
    this.raft.tick();
    this.#giveUp();
    if (this.state.role === 'leader' && this.state.electionElapsed % LEASE_CHECK_TICKS === 0)
      for (const proposal of this.#requests.expireLeases()) this.raft.propose([proposal]);
    const publication = this.members.duePublication();
    if (publication) this.raft.propose([publication]);
    this.#startReads();
    this.#ready();
  }

  #onRaft(m: Message): void {
    const { removed } = this.state.cluster;
    if (removed.length > 0 && removed.includes(m.from)) return;
    this.raft.step(m);
    if (this.#actor.up) this.#ready();
  }

  #turn(role: RoleSpan['role']): void {
    const s = this.state;
    s.roles = withSpan(s.roles, { at: this.#actor.now, role, term: s.term });
    traceRole(this.#actor, this.members.voters(), s.roles);
  }

  /** Sends ready messages, starts to save new entries, and applies committed, saved ones. */
  #ready(): void {
    const s = this.state;
    if (s.role !== s.roles.at(-1)?.role) this.#turn(s.role);
    if (s.applied < s.commit && s.applied < s.stable) this.#applyCommitted();
    if (s.saving) return;
    if (s.appendDue) this.raft.flush();
    const index = s.log.end - 1;
    const out = s.outbox;
    if (out.length > 0) s.outbox = NO_MESSAGES;
    if (index <= s.stable && s.term === s.savedTerm && s.vote === s.savedVote) {
      this.#deliver(out);
      return;
    }
    if (s.role === 'leader') this.#deliver(out);
    else s.held = out;
    s.saving = true;
    const logTerm = this.raft.termAt(index) ?? 0;
    const save: Save = { index, logTerm, term: s.term, vote: s.vote };
    this.#actor.after(this.fsyncUs, 'etcd.saved', save);
  }

  #onSaved(d: Save): void {
    const s = this.state;
    s.saving = false;
    const held = s.held;
    s.held = NO_MESSAGES;
    this.raft.saved(d.index, d.logTerm, d.term, d.vote);
    this.#deliver(held);
    this.#ready();
  }

  #deliver(messages: readonly Message[]): void {
    if (messages.length === 0) return;
    for (const m of messages) {
      const to = this.members.receiver(m);
      if (to) this.#actor.send(to, 'etcd.raft', m, { trace: traceOf(m), stream: streamOf(m) });
    }
  }

  #applyCommitted(): void {
    const s = this.state;
    const until = Math.min(s.commit, s.stable);
    while (s.applied < until) {
      const e = s.log.at(s.applied + 1)!;
      s.applied++;
      if (e.data !== null) this.#applyProposal(e.data as Proposal);
    }
    this.#watches.notify();
    this.#answerReads();
    // Only now, because the watches had yet to read the changes of these entries.
    this.store.compact(s.sizeLimit.dropped.revision);
    this.#cutLog(firstKept(s, this.members));
  }

  #applyProposal(p: Proposal): void {
    const response = this.#applyRequest(p);
    if (p.member !== this.state.id) return;
    const waiting = this.state.proposals.get(p.serial);
    if (!waiting) return;
    this.state.proposals.delete(p.serial);
    this.#respond(waiting, response);
  }

  #applyRequest(p: Proposal): EtcdResponse {
    const { request } = p;
    if (isMemberChange(request)) return this.#applyChange(request, p);
    if (request.type === 'memberPublish') this.members.publish(p.member, request);
    return this.#requests.apply(p, this.state.applied);
  }

  #applyChange(change: MemberChange, { member, cause, root }: Proposal): EtcdResponse {
    const { revision } = this.state;
    const result = this.members.changed(change);
    if (typeof result === 'string') return { type: 'error', reason: result, revision };
    if (member === this.state.id) {
      this.#actor.sim.because(cause, root);
      traceChange(this.#actor, change, this.state.cluster, result);
    }
    this.configure(result.cluster);
    // The log does not hold the first members, so a new one must begin with a snapshot.
    if (change.type === 'memberAdd') this.#cutLog(2);
    return { type: 'members', revision, ...result };
  }

  #cutLog(first: number): void {
    const s = this.state;
    if (first <= s.log.first) return;
    s.snapTerm = this.raft.termAt(first - 1) ?? 0;
    s.log.dropBefore(first);
  }

  #onRequest(call: EtcdCall): void {
    const r = call.request;
    const refusal = this.members.refusal(r);
    const { revision } = this.state;
    if (refusal) return this.#respondTo(call, { type: 'error', reason: refusal, revision });
    switch (r.type) {
      case 'txn': {
        const written = writtenBytes(r);
        this.#actor.sim.trace.countStored(written);
        const bytes = excessiveSize(r, written);
        if (bytes === undefined) return this.#propose(call, written);
        return this.#respondTo(call, { type: 'error', reason: 'tooLarge', revision, bytes });
      }
      case 'memberList':
        return this.#queueRead(call);
      case 'memberPromote':
        return this.#promote(call);
      case 'range':
        if (r.serializable === true) this.#respondTo(call, this.#requests.range(r));
        else this.#queueRead(call);
        return;
      case 'watch':
        this.#respondTo(call, this.#watches.open(call.client, r));
        return this.#watches.notify();
      case 'watchCancel':
        this.state.watches.delete(r.watch);
        return this.#respondTo(call, { type: 'done', revision });
      case 'progress':
        return this.#respondTo(call, { type: 'done', revision });
      default:
        return this.#propose(call);
    }
  }

  /** Only the leader has the learner's progress, so a follower passes the call on. */
  #promote(call: EtcdCall): void {
    const { lead, id } = this.state;
    const leader = lead === id ? undefined : this.members.process(lead);
    if (leader) this.#actor.send(leader, 'etcd.request', call);
    else this.#propose(call);
  }

  #propose(call: EtcdCall, bytes = 0): void {
    const s = this.state;
    const serial = ++s.serial;
    const { cause, root } = this.#actor.sim;
    const proposal: Proposal = { member: s.id, serial, request: call.request, bytes, cause, root };
    if (!this.raft.propose([proposal])) {
      this.#respondTo(call, { type: 'error', reason: 'noLeader', revision: s.revision });
      return;
    }
    const deadline = this.#actor.now + REQUEST_TIMEOUT_US;
    s.proposals.set(serial, { call, deadline, cause, root });
    this.#ready();
  }

  #queueRead(call: EtcdCall): void {
    const s = this.state;
    const { cause, root } = this.#actor.sim;
    const deadline = this.#actor.now + REQUEST_TIMEOUT_US;
    const read = { call, deadline, cause, root, round: 0, index: -1 };
    s.waitingReads.set(++s.serial, read);
    this.#startReads();
    this.#ready();
  }

  /** Starts one ReadIndex round for all reads that wait, unless one is under way. */
  #startReads(): void {
    const s = this.state;
    if (s.waitingReads.size === 0) return;
    if (s.readRound !== 0 && this.#actor.now < s.readDeadline) return;
    const context = ++s.serial;
    const unconfirmed = this.#reads().filter((w) => w.index < 0);
    if (unconfirmed.length === 0) return;
    for (const w of unconfirmed) w.round = context;
    s.readRound = context;
    s.readDeadline = this.#actor.now + 5 * TICK_US;
    if (!this.raft.readIndex(context)) s.readRound = 0;
  }

  /** Returns the waiting reads for editing. */
  #reads(): readonly WaitingRead[] {
    const { waitingReads } = this.state;
    return waitingReads.keys().map((id) => waitingReads.edit(id)!);
  }

  #answerReads(): void {
    const s = this.state;
    if (s.waitingReads.size === 0) return;
    for (const id of s.waitingReads.keys()) {
      const w = s.waitingReads.get(id)!;
      if (w.index < 0 || w.index > s.applied) continue;
      s.waitingReads.delete(id);
      const request = w.call.request;
      if (request.type === 'range') this.#respond(w, this.#requests.range(request));
      else this.#respond(w, { type: 'members', revision: s.revision, cluster: s.cluster, key: '' });
    }
  }

  #giveUp(): void {
    this.#giveUpOn(this.state.proposals);
    this.#giveUpOn(this.state.waitingReads);
  }

  /** Requests are numbered in the order of their deadlines. */
  #giveUpOn(waiting: PMap<number, Waiting> | PMap<number, WaitingRead>): void {
    while (waiting.size > 0) {
      const first = waiting.firstKey()!;
      const w = waiting.get(first)!;
      if (w.deadline > this.#actor.now) return;
      waiting.delete(first);
      this.#fail(w, this.state.lead === 0 ? 'noLeader' : 'timeout');
    }
  }

  #fail(w: Waiting, reason: EtcdErrorReason): void {
    this.#respond(w, { type: 'error', reason, revision: this.state.revision });
  }

  #respond(w: Waiting, response: EtcdResponse): void {
    this.#actor.sim.because(w.cause, w.root);
    this.#respondTo(w.call, response);
  }

  #respondTo(call: EtcdCall, response: EtcdResponse): void {
    const { sim } = this.#actor;
    const object = 'key' in call.request ? call.request.key : call.request.type;
    const trace: TraceInfo = {
      kind: 'response',
      verb: response.type,
      object,
      num: response.revision,
    };
    const answer = { id: call.id, response };
    this.#actor.send(sim.actor(call.client), 'etcdClient.response', answer, { trace });
  }
}
