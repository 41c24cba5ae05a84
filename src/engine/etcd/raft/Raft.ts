import type { Prng } from '../../sim/Prng.ts';
import type { Message, RaftSnapshot } from './Message.ts';
import type { Progress } from './Progress.ts';
import { editProgress } from './Progress.ts';
import { forward, post } from './post.ts';
import type { RaftState } from './RaftState.ts';
import type { ReplicationHost } from './Replication.ts';
import { Replication } from './Replication.ts';

/** Ticks (of 100 ms) without a leader before a member campaigns, at least. */
export const ELECTION_TICKS = 10;

/** Callbacks of the driver, which owns the disk and the store. */
export interface RaftHost extends ReplicationHost {
  readonly prng: Prng;
  /** Replaces the store by a leader's. */
  restore(snapshot: RaftSnapshot): void;
  /** Returns whether an entry's data changes the configuration. */
  isConfChange(data: unknown): boolean;
  /** Called when a leader reports entries as committed that this member has acknowledged and lost. */
  lostLog(commit: number): void;
  /** Called when the leader changes or is lost. */
  leaderChanged(): void;
}

/**
 * One member's Raft as a step function: `step` takes a message, `tick` a tick of the clock; both
 * only change `state`, whose `outbox` the driver sends. Elections with pre-vote and check-quorum,
 * replication, commit by majority, ReadIndex, learners, and changes of one member at a time.
 * Models: go.etcd.io/raft/v3 raft.go. No leadership transfer, no joint consensus.
 */
export class Raft {
  readonly state: RaftState;
  readonly #host: RaftHost;
  readonly #replication: Replication;

  constructor(state: RaftState, host: RaftHost) {
    this.state = state;
    this.#host = host;
    this.#replication = new Replication(state, this, host);
  }

  /** Index of the last entry, stable or not. */
  get lastIndex(): number {
    return this.state.log.end - 1;
  }

  /** Votes that make a majority. */
  get quorum(): number {
    return (this.state.peers.length >> 1) + 1;
  }

  /** Term of an entry; undefined when it is compacted or beyond the end. */
  termAt(index: number): number | undefined {
    const { log } = this.state;
    if (index === log.first - 1) return this.state.snapTerm;
    return log.at(index)?.term;
  }

  /** Resets the state to what is on disk. */
  restart(): void {
    const s = this.state;
    s.log.dropFrom(s.stable + 1);
    s.term = s.savedTerm;
    s.vote = s.savedVote;
    s.commit = Math.min(s.commit, s.stable);
    s.outbox = [];
    s.votes = {};
    s.progress = [];
    this.#becomeFollower(s.term, 0);
  }

  /** One tick of 100 ms. */
  tick(): void {
    const s = this.state;
    s.electionElapsed++;
    if (s.role === 'leader') this.#tickLeader();
    else if (s.electionElapsed >= s.randomizedTimeout && this.#mayCampaign()) this.campaign();
  }

  /** Only a voter campaigns, and not while a committed entry may still change its configuration. */
  #mayCampaign(): boolean {
    const s = this.state;
    return s.applied >= s.commit && s.peers.includes(s.id);
  }

  /**
   * Changes the configuration; the driver calls it when it applies the entry. A leader first sends
   * its commit index to the members before the change, and steps down if it is no longer a voter.
   */
  configure(voters: readonly number[], learners: readonly number[]): void {
    const s = this.state;
    s.appendDue = s.role === 'leader';
    this.flush();
    s.peers = voters;
    s.learners = learners;
    if (s.role !== 'leader') return;
    if (!voters.includes(s.id)) return this.#becomeFollower(s.term, 0);
    this.#track(s.progress, true);
    this.#replication.maybeCommit();
    s.appendDue = true;
  }

  /** Extends a list of progress to all members. */
  #track(known: readonly Progress[], recentActive: boolean): void {
    const s = this.state;
    const next = this.lastIndex + 1;
    const fresh: Progress = { match: 0, next, state: 'probe', recentActive, paused: false };
    const length = Math.max(...s.peers, ...s.learners);
    s.progress = Array.from({ length }, (_, i) => known[i] ?? fresh);
  }

  /** Sends what followers lack; see `Replication`. */
  flush(): void {
    this.#replication.flush();
  }

  /** Begins an election with a pre-vote. */
  campaign(): void {
    const s = this.state;
    s.role = 'preCandidate';
    this.#setLead(0);
    this.#resetElection();
    s.votes = { [s.id]: true };
    if (this.quorum === 1) {
      this.#becomeCandidate();
      return;
    }
    this.#askVotes('MsgPreVote', s.term + 1);
  }

  /** Appends data as leader, or forwards it. Without a leader it drops it and returns false. */
  propose(data: readonly unknown[]): boolean {
    const s = this.state;
    if (s.role === 'leader') {
      this.#append(data);
      this.state.appendDue = true;
      return true;
    }
    if (s.lead === 0) return false;
    const entries = data.map((d) => ({ term: 0, index: 0, data: d }));
    forward(s, 'MsgProp').entries = entries;
    return true;
  }

  /** Requests the index for a linearizable read. Returns false without a leader. */
  readIndex(context: number): boolean {
    const s = this.state;
    if (s.role === 'leader') {
      this.#replication.reads.ask(s.id, context);
      return true;
    }
    if (s.lead === 0) return false;
    forward(s, 'MsgReadIndex').context = context;
    return true;
  }

  /**
   * Records that the disk has the log up to an index whose entry was of `logTerm`, and this term
   * and vote. An entry that was replaced meanwhile does not count.
   */
  saved(index: number, logTerm: number, term: number, vote: number): void {
    const s = this.state;
    if (this.termAt(index) === logTerm) s.stable = Math.max(s.stable, index);
    s.savedTerm = term;
    s.savedVote = vote;
    if (s.role !== 'leader') return;
    const own = editProgress(s, s.id);
    own.match = s.stable;
    own.next = s.stable + 1;
    if (this.#replication.maybeCommit()) s.appendDue = true;
  }

  /** Takes a message from another member. */
  step(m: Message): void {
    const s = this.state;
    if (m.term > s.term) {
      if (!this.#stepHigherTerm(m)) return;
    } else if (m.term < s.term && m.term !== 0) {
      this.#stepLowerTerm(m);
      return;
    }
    switch (m.type) {
      case 'MsgAppResp':
        if (this.#leads(m.from)) this.#replication.handleAppendResp(m);
        return;
      case 'MsgApp':
        this.#followLeader(m);
        return this.#handleAppend(m);
      case 'MsgPreVote':
      case 'MsgVote':
        return this.#handleVote(m);
      case 'MsgPreVoteResp':
      case 'MsgVoteResp':
        return this.#handleVoteResp(m);
      case 'MsgHeartbeat':
        this.#followLeader(m);
        return this.#handleHeartbeat(m);
      case 'MsgSnap':
        this.#followLeader(m);
        return this.#handleSnapshot(m);
      case 'MsgProp':
        if (s.role === 'leader') this.propose(m.entries.map((e) => e.data));
        return;
      case 'MsgReadIndex':
        if (s.role === 'leader') this.#replication.reads.ask(m.from, m.context);
        return;
      case 'MsgReadIndexResp':
        return this.#host.readReady(m.context, m.index);
      case 'MsgHeartbeatResp':
        if (this.#leads(m.from)) this.#replication.handleHeartbeatResp(m);
    }
  }

  #leads(member: number): boolean {
    const s = this.state;
    return s.role === 'leader' && (s.peers.includes(member) || s.learners.includes(member));
  }

  /** Handles a message of a later term; returns false to ignore it. */
  #stepHigherTerm(m: Message): boolean {
    const s = this.state;
    const asksVote = m.type === 'MsgVote' || m.type === 'MsgPreVote';
    if (asksVote && s.lead !== 0 && s.electionElapsed < ELECTION_TICKS) return false;
    if (m.type === 'MsgPreVote') return true;
    if (m.type === 'MsgPreVoteResp' && !m.reject) return true;
    const fromLeader = m.type === 'MsgApp' || m.type === 'MsgHeartbeat' || m.type === 'MsgSnap';
    this.#becomeFollower(m.term, fromLeader ? m.from : 0);
    return true;
  }

  /** Handles a message of an earlier term: sends the current term to the stale sender. */
  #stepLowerTerm(m: Message): void {
    if (m.type === 'MsgHeartbeat' || m.type === 'MsgApp') post(this.state, m.from, 'MsgAppResp');
    else if (m.type === 'MsgPreVote') post(this.state, m.from, 'MsgPreVoteResp').reject = true;
  }

  #handleVote(m: Message): void {
    const s = this.state;
    const pre = m.type === 'MsgPreVote';
    const free = s.vote === m.from || (s.vote === 0 && s.lead === 0) || (pre && m.term > s.term);
    const lastTerm = this.termAt(this.lastIndex) ?? 0;
    const upToDate = m.logTerm > lastTerm || (m.logTerm === lastTerm && m.index >= this.lastIndex);
    const type = pre ? 'MsgPreVoteResp' : 'MsgVoteResp';
    if (!free || !upToDate) {
      post(s, m.from, type).reject = true;
      return;
    }
    if (!pre) {
      s.electionElapsed = 0;
      s.vote = m.from;
    }
    post(s, m.from, type).term = m.term;
  }

  #handleVoteResp(m: Message): void {
    const s = this.state;
    const wanted = m.type === 'MsgPreVoteResp' ? 'preCandidate' : 'candidate';
    if (s.role !== wanted) return;
    if (!(m.from in s.votes)) s.votes = { ...s.votes, [m.from]: !m.reject };
    const answers = s.peers.flatMap((id) => s.votes[id] ?? []);
    const granted = answers.filter(Boolean).length;
    if (granted >= this.quorum) {
      if (s.role === 'preCandidate') this.#becomeCandidate();
      else this.#becomeLeader();
    } else if (answers.length - granted >= this.quorum) {
      this.#becomeFollower(s.term, 0);
    }
  }

  #becomeFollower(term: number, lead: number): void {
    const s = this.state;
    if (term !== s.term) s.vote = 0;
    s.term = term;
    s.role = 'follower';
    s.reads = [];
    s.earlyReads = [];
    this.#resetElection();
    this.#setLead(lead);
  }

  #becomeCandidate(): void {
    const s = this.state;
    s.role = 'candidate';
    s.term++;
    s.vote = s.id;
    this.#resetElection();
    s.votes = { [s.id]: true };
    if (this.quorum === 1) this.#becomeLeader();
    else this.#askVotes('MsgVote', s.term);
  }

  #becomeLeader(): void {
    const s = this.state;
    s.role = 'leader';
    this.#resetElection();
    s.heartbeatElapsed = 0;
    this.#track([], false);
    const own = editProgress(s, s.id);
    own.match = s.stable;
    own.state = 'replicate';
    own.recentActive = true;
    s.pendingConf = this.lastIndex;
    this.#setLead(s.id);
    this.#append([null]);
    this.state.appendDue = true;
  }

  #resetElection(): void {
    const s = this.state;
    s.electionElapsed = 0;
    s.randomizedTimeout = ELECTION_TICKS + this.#host.prng.int(ELECTION_TICKS);
  }

  #setLead(lead: number): void {
    if (this.state.lead === lead) return;
    this.state.lead = lead;
    this.#host.leaderChanged();
  }

  #askVotes(type: 'MsgVote' | 'MsgPreVote', term: number): void {
    const index = this.lastIndex;
    const logTerm = this.termAt(index) ?? 0;
    for (const id of this.state.peers) {
      if (id === this.state.id) continue;
      const m = post(this.state, id, type);
      m.term = term;
      m.index = index;
      m.logTerm = logTerm;
    }
  }

  #tickLeader(): void {
    const s = this.state;
    s.heartbeatElapsed++;
    if (s.electionElapsed >= ELECTION_TICKS) {
      s.electionElapsed = 0;
      if (!this.#quorumActive()) {
        this.#becomeFollower(s.term, 0);
        return;
      }
    }
    if (s.heartbeatElapsed >= 1) {
      s.heartbeatElapsed = 0;
      this.#replication.broadcastHeartbeat(s.reads.at(-1)?.context ?? 0);
    }
  }

  /** Check-quorum: a leader that has not heard from a majority for a timeout steps down. */
  #quorumActive(): boolean {
    const s = this.state;
    const active = s.peers.filter((id) => id === s.id || s.progress[id - 1]!.recentActive).length;
    for (const id of s.peers) if (id !== s.id) editProgress(s, id).recentActive = false;
    return active >= this.quorum;
  }

  #append(data: readonly unknown[]): void {
    const s = this.state;
    for (const d of data) s.log.push({ term: s.term, index: s.log.end, data: this.#admitted(d) });
  }

  /** A configuration change becomes an empty entry while the one before is not applied. */
  #admitted(data: unknown): unknown {
    const s = this.state;
    if (!this.#host.isConfChange(data)) return data;
    if (s.pendingConf > s.applied) return null;
    s.pendingConf = s.log.end;
    return data;
  }

  #followLeader(m: Message): void {
    const s = this.state;
    if (s.role !== 'follower') this.#becomeFollower(s.term, m.from);
    s.electionElapsed = 0;
    this.#setLead(m.from);
  }

  #handleAppend(m: Message): void {
    const s = this.state;
    if (m.index < s.commit) {
      post(s, m.from, 'MsgAppResp').index = s.commit;
      return;
    }
    if (this.termAt(m.index) !== m.logTerm) {
      const answer = post(s, m.from, 'MsgAppResp');
      answer.index = m.index;
      answer.reject = true;
      answer.hint = Math.min(m.index - 1, this.lastIndex);
      return;
    }
    for (const e of m.entries) {
      if (e.index === s.log.end) {
        s.log.push(e);
        continue;
      }
      if (this.termAt(e.index) === e.term) continue;
      s.log.dropFrom(e.index);
      s.stable = Math.min(s.stable, e.index - 1);
      s.log.push(e);
    }
    const last = m.index + m.entries.length;
    s.commit = Math.max(s.commit, Math.min(m.commit, last));
    post(s, m.from, 'MsgAppResp').index = last;
  }

  #handleHeartbeat(m: Message): void {
    const s = this.state;
    if (m.commit > this.lastIndex) return this.#host.lostLog(m.commit);
    s.commit = Math.max(s.commit, m.commit);
    post(s, m.from, 'MsgHeartbeatResp').context = m.context;
  }

  #handleSnapshot(m: Message): void {
    const s = this.state;
    const snap = m.snapshot!;
    if (snap.index <= s.commit) {
      post(s, m.from, 'MsgAppResp').index = s.commit;
      return;
    }
    if (this.termAt(snap.index) === snap.term) {
      // The entries after the snapshot may have been acknowledged, and must stay.
      s.commit = snap.index;
      post(s, m.from, 'MsgAppResp').index = s.commit;
      return;
    }
    s.log.reset(snap.index + 1);
    s.snapTerm = snap.term;
    s.commit = snap.index;
    s.applied = snap.index;
    s.stable = snap.index;
    this.#host.restore(snap);
    post(s, m.from, 'MsgAppResp').index = snap.index;
  }
}
