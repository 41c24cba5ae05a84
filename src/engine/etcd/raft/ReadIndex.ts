import type { PendingRead, RaftState } from './RaftState.ts';

/** The leader functions that reads depend on. */
interface ReadHost {
  readonly quorum: number;
  termAt(index: number): number | undefined;
  broadcastHeartbeat(context: number): void;
  answerRead(r: PendingRead): void;
}

/**
 * Linearizable reads without a log entry: the leader records its commit index, confirms its
 * leadership with a majority, and returns the index.
 * Models: raft read_only.go, ReadOnlySafe
 */
export class ReadIndex {
  readonly #state: RaftState;
  readonly #host: ReadHost;

  constructor(state: RaftState, host: ReadHost) {
    this.#state = state;
    this.#host = host;
  }

  /** Handles a member's read request at the leader. */
  ask(from: number, requestContext: number): void {
    const s = this.#state;
    const context = ++s.readSeq;
    const read: PendingRead = { context, from, requestContext, index: s.commit, acks: [s.id] };
    if (this.#host.termAt(s.commit) !== s.term) {
      s.earlyReads = [...s.earlyReads, read];
      return;
    }
    if (this.#host.quorum === 1) {
      this.#host.answerRead(read);
      return;
    }
    s.reads = [...s.reads, read];
    this.#host.broadcastHeartbeat(context);
  }

  /** Starts the deferred reads once the leader has committed in its own term. */
  committed(): void {
    const s = this.#state;
    if (s.earlyReads.length === 0) return;
    const early = s.earlyReads;
    s.earlyReads = [];
    for (const r of early) this.ask(r.from, r.requestContext);
  }

  /** Handles a follower's response to a heartbeat that carried a read's context. */
  confirm(from: number, context: number): void {
    const s = this.#state;
    if (s.reads.length === 0) return;
    const done: PendingRead[] = [];
    const open: PendingRead[] = [];
    for (const r of s.reads) {
      if (r.context > context || r.acks.includes(from)) open.push(r);
      else if (r.acks.length + 1 >= this.#host.quorum) done.push(r);
      else open.push({ ...r, acks: [...r.acks, from] });
    }
    s.reads = open;
    for (const r of done) this.#host.answerRead(r);
  }
}
