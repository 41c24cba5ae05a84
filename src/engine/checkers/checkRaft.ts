import type { Etcd } from '../etcd/Etcd.ts';

/** The history of one etcd cluster. */
interface History {
  readonly leaders: Map<number, number>;
  readonly terms: Map<number, number>;
  readonly applied: Map<number, string>;
  /** The applied index of each member at the last check. */
  readonly seen: Map<number, number>;
  /** The newest entry that any member has applied, and the term of that member then. */
  newest: { readonly index: number; readonly term: number; readonly atTerm: number };
}

function equalAt<T>(known: Map<number, T>, at: number, value: T, what: string): void {
  const old = known.get(at);
  if (old === undefined) known.set(at, value);
  else if (old !== value) throw new Error(`${what}: ${String(old)} and ${String(value)}`);
}

/** A leader is a voter, has all that was applied in earlier terms, and at most one change of members that is not applied. */
function checkLeader(m: Etcd, { leaders, newest }: History): void {
  const s = m.state;
  const isNew = !leaders.has(s.term);
  equalAt(leaders, s.term, s.id, `leader of term ${s.term}`);
  if (!s.peers.includes(s.id)) throw new Error(`leader ${s.id} is no voter`);
  const has = newest.index < s.log.first || m.raft.termAt(newest.index) === newest.term;
  if (isNew && s.term > newest.atTerm && !has)
    throw new Error(`leader ${s.id} of term ${s.term} lacks entry ${newest.index}`);
  if (s.pendingConf <= s.applied) return;
  const open = s.log.slice(s.applied + 1, s.log.end).filter((e) => m.isConfChange(e.data));
  if (open.length > 1) throw new Error(`leader ${s.id} has ${open.length} open changes of members`);
}

function checkApplied(m: Etcd, history: History): void {
  const s = m.state;
  if (s.applied > s.commit || s.applied > s.stable)
    throw new Error(`member ${s.id} applied ${s.applied}, has ${s.commit} ${s.stable}`);
  const seen = history.seen.get(s.id) ?? 0;
  if (seen === s.applied) return;
  for (let i = seen + 1; i <= s.applied; i++) {
    const term = m.raft.termAt(i);
    if (term !== undefined) equalAt(history.terms, i, term, `entry ${i}`);
  }
  history.seen.set(s.id, s.applied);
  if (s.applied === 0) return;
  const state = `revision ${s.revision}, voters ${s.peers.join()}, learners ${s.learners.join()}`;
  equalAt(history.applied, s.applied, state, `state at ${s.applied}`);
  if (s.applied > history.newest.index)
    history.newest = { index: s.applied, term: m.raft.termAt(s.applied)!, atTerm: s.term };
}

/**
 * Checks Raft's invariants over all members: one leader per term, equal committed entries and
 * configurations, nothing applied before it is committed and on disk. It keeps a history, so call it
 * after every step.
 */
export class RaftChecker {
  readonly #clusters = new Map<string, History>();

  /** Throws at the first violated invariant. */
  check(members: readonly Etcd[]): void {
    for (const m of members) {
      const history = this.#historyOf(m.state.cluster.id);
      if (m.state.role === 'leader') checkLeader(m, history);
      checkApplied(m, history);
    }
  }

  #historyOf(cluster: string): History {
    let history = this.#clusters.get(cluster);
    if (!history) {
      const newest = { index: 0, term: 0, atTerm: 0 };
      history = {
        leaders: new Map(),
        terms: new Map(),
        applied: new Map(),
        seen: new Map(),
        newest,
      };
      this.#clusters.set(cluster, history);
    }
    return history;
  }
}
