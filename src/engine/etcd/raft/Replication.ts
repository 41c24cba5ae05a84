import type { Message, RaftSnapshot } from './Message.ts';
import { post } from './post.ts';
import { answered, editProgress, majorityIndex } from './Progress.ts';
import type { PendingRead, RaftState } from './RaftState.ts';
import { ReadIndex } from './ReadIndex.ts';

/** Entries in one MsgApp, at most. */
const ENTRIES_MAX = 256;

/** What replication reads of its member's Raft. */
interface RaftLog {
  readonly quorum: number;
  readonly lastIndex: number;
  termAt(index: number): number | undefined;
}

/** The driver's callbacks that a leader uses. */
export interface ReplicationHost {
  /** A whole state at the applied index, for a follower that is too far behind. */
  snapshot(): RaftSnapshot;
  /** Called when a read of this member may be served once `index` is applied. */
  readReady(context: number, index: number): void;
}

/**
 * The leader's half of Raft: it sends its log to voters and learners, and commits what a majority
 * of the voters has. Models: go.etcd.io/raft/v3 stepLeader
 */
export class Replication {
  readonly reads: ReadIndex;
  readonly #state: RaftState;
  readonly #raft: RaftLog;
  readonly #host: ReplicationHost;

  constructor(state: RaftState, raft: RaftLog, host: ReplicationHost) {
    this.#state = state;
    this.#raft = raft;
    this.#host = host;
    this.reads = new ReadIndex(state, this);
  }

  get quorum(): number {
    return this.#raft.quorum;
  }

  termAt(index: number): number | undefined {
    return this.#raft.termAt(index);
  }

  /** Sends heartbeats to all followers; `context` is the read that they confirm, or 0. */
  broadcastHeartbeat(context: number): void {
    const s = this.#state;
    for (const id of s.peers) if (id !== s.id) this.#sendHeartbeat(id, context);
    for (const id of s.learners) this.#sendHeartbeat(id, context);
  }

  #sendHeartbeat(to: number, context: number): void {
    const s = this.#state;
    const m = post(s, to, 'MsgHeartbeat');
    m.commit = Math.min(s.progress[to - 1]!.match, s.commit);
    m.context = context;
  }

  /**
   * Sends what followers lack. The driver calls it when it is ready to send, so that proposals
   * that came while the disk was busy leave in one message.
   */
  flush(): void {
    const s = this.#state;
    if (!s.appendDue) return;
    s.appendDue = false;
    if (s.role !== 'leader') return;
    for (const id of s.peers) if (id !== s.id) this.#sendAppend(id);
    for (const id of s.learners) this.#sendAppend(id);
  }

  #sendAppend(to: number): void {
    const s = this.#state;
    const p = s.progress[to - 1]!;
    if (p.paused || p.state === 'snapshot') return;
    const index = p.next - 1;
    const logTerm = this.termAt(index);
    if (logTerm === undefined || p.next < s.log.first) {
      const follower = editProgress(s, to);
      follower.state = 'snapshot';
      follower.paused = true;
      const snapshot = this.#host.snapshot();
      const m = post(s, to, 'MsgSnap');
      m.index = snapshot.index;
      m.logTerm = snapshot.term;
      m.snapshot = snapshot;
      return;
    }
    const m = post(s, to, 'MsgApp');
    m.index = index;
    m.logTerm = logTerm;
    m.commit = s.commit;
    const end = Math.min(s.log.end, p.next + ENTRIES_MAX);
    if (end > p.next) m.entries = s.log.slice(p.next, end);
    if (p.state === 'probe') editProgress(s, to).paused = true;
    else if (end > p.next) editProgress(s, to).next = end;
  }

  handleAppendResp(m: Message): void {
    const s = this.#state;
    const p = s.progress[m.from - 1]!;
    if (m.reject) {
      if (p.state === 'replicate' && m.index <= p.match) return;
      const next = Math.max(p.match + 1, Math.min(m.index, m.hint + 1));
      const follower = answered(s, m.from);
      follower.state = 'probe';
      follower.next = next;
      this.#sendAppend(m.from);
      return;
    }
    const next = Math.max(p.next, m.index + 1);
    // Most responses to a new commit index change nothing.
    if (m.index > p.match || p.state !== 'replicate' || p.paused || !p.recentActive) {
      const follower = answered(s, m.from);
      follower.match = Math.max(p.match, m.index);
      follower.next = next;
      follower.state = 'replicate';
    }
    if (this.maybeCommit()) s.appendDue = true;
    else if (next <= this.#raft.lastIndex) this.#sendAppend(m.from);
  }

  handleHeartbeatResp(m: Message): void {
    const p = this.#state.progress[m.from - 1]!;
    if (!p.recentActive || p.paused) {
      const follower = answered(this.#state, m.from);
      if (p.state === 'snapshot') follower.state = 'probe';
    }
    if (p.match < this.#raft.lastIndex) this.#resendAppend(m.from);
    if (m.context !== 0 && this.#state.peers.includes(m.from))
      this.reads.confirm(m.from, m.context);
  }

  /** Resends entries to a lagging follower that responds to heartbeats; they may have been lost. */
  #resendAppend(to: number): void {
    const p = this.#state.progress[to - 1]!;
    if (p.state !== 'replicate') this.#sendAppend(to);
    else if (p.next > p.match + 1) {
      editProgress(this.#state, to).next = p.match + 1;
      this.#sendAppend(to);
    }
  }

  /** Commits what a majority has, if it is of this term. */
  maybeCommit(): boolean {
    const s = this.#state;
    const index = majorityIndex(s.progress, s.peers, this.quorum);
    if (index <= s.commit || this.termAt(index) !== s.term) return false;
    s.commit = index;
    this.reads.committed();
    return true;
  }

  /** Sends a confirmed read's index to the requesting member. */
  answerRead(r: PendingRead): void {
    if (r.from === this.#state.id) this.#host.readReady(r.requestContext, r.index);
    else {
      const m = post(this.#state, r.from, 'MsgReadIndexResp');
      m.context = r.requestContext;
      m.index = r.index;
    }
  }
}
