import type { Cluster } from '../../../engine/Cluster.ts';
import type { EtcdCluster } from '../../../engine/etcd/members/EtcdCluster.ts';
import { appliedCluster } from '../../../engine/etcd/members/newestProcess.ts';
import type { Message } from '../../../engine/etcd/raft/Message.ts';
import type { TraceMarks, TraceRow } from '../../../engine/sim/Trace.ts';
import type { Ballot, MemberState, Reply } from '../../../protocol/failover.ts';
import type { PlacedMember } from '../../simulated/etcdMembers.ts';
import { etcdMembers } from '../../simulated/etcdMembers.ts';
import { memberStates } from './memberStates.ts';

interface OpenBallot extends Ballot {
  until: number;
  wonAt: number | undefined;
  readonly replies: Reply[];
}

/** A request or response that was sent and has not arrived. */
interface Sent {
  readonly ballot: OpenBallot;
  readonly voter: number;
  readonly isRequest: boolean;
}

const VOTING = /^Msg(Pre)?Vote(Resp)?$/;

/** Follows a cluster step by step and collects the ballots of etcd's members. */
export class BallotRecorder {
  /** While false, timers that end begin no further ballots. */
  accepts = true;
  readonly #cluster: Cluster;
  /** The members at the beginning; they keep their places. */
  readonly #configuration: EtcdCluster;
  #placed: readonly PlacedMember[];
  readonly #ballots: OpenBallot[] = [];
  /** By the sequence of the message's queue entry. */
  readonly #sent = new Map<number, Sent>();
  #members: readonly MemberState[];
  #marks: TraceMarks;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    cluster.sim.trace.level = 'all';
    this.#configuration = appliedCluster(cluster.etcds);
    this.#placed = etcdMembers(cluster);
    this.#members = this.states();
    this.#marks = cluster.sim.trace.marks();
  }

  get ballots(): readonly Ballot[] {
    return this.#ballots;
  }

  /** Returns the present state of the members. */
  states(): readonly MemberState[] {
    return memberStates(this.#cluster, this.#placed);
  }

  /** Reads the effects of the last step. Returns the ballot that it began, if any. */
  read(): Ballot | undefined {
    const { sim } = this.#cluster;
    if (this.#placed.some((m) => !m.process))
      this.#placed = etcdMembers(this.#cluster, this.#configuration);
    const since = this.#marks;
    this.#marks = sim.trace.marks();
    const member = this.#indexOf(sim.current.to);
    const process = this.#placed[member]?.process;
    if (!process?.up || process.incarnation !== sim.current.inc) return undefined;
    const before = this.#members;
    this.#members = this.states();
    const known = this.#ballots.length;
    this.#arrive();
    this.#turn(member, before);
    for (const row of sim.trace.caused(since.caused)) this.#send(row);
    for (const row of sim.trace.background(since.background)) this.#send(row);
    return this.#ballots[known];
  }

  #indexOf(actor: number): number {
    return this.#placed.findIndex((m) => m.process?.id === actor);
  }

  #latest(candidate: number, kind: Ballot['kind']): OpenBallot | undefined {
    return this.#ballots.findLast((b) => b.candidate === candidate && b.kind === kind);
  }

  /** Begins and decides ballots according to the change of a member's state. */
  #turn(member: number, before: readonly MemberState[]): void {
    const { sim } = this.#cluster;
    const { role, term, vote, id, electionElapsed } = this.#placed[member]!.process!.etcd.state;
    const was = before[member]!;
    const timedOut = sim.current.what === 'etcd.tick' && electionElapsed === 0;
    if (timedOut && role === 'preCandidate') this.#begin('pre', member, before);
    if (term > was.term && vote === id) {
      this.#win(member, 'pre');
      this.#begin('vote', member, before);
    }
    if (role === 'leader' && was.role !== 'leader') this.#win(member, 'vote');
  }

  #begin(kind: Ballot['kind'], candidate: number, before: readonly MemberState[]): void {
    if (kind === 'pre' && !this.accepts) return;
    const at = this.#cluster.sim.now;
    const after = this.#members;
    const { term } = after[candidate]!;
    const replies = after.map((m, i): Reply => {
      if (i === candidate) return 'own';
      return m.isLearner || m.condition === 'removed' ? 'none' : 'lost';
    });
    const ballot = { kind, candidate, term, at, until: at, before, after, replies };
    this.#ballots.push({ ...ballot, wonAt: undefined });
  }

  #win(candidate: number, kind: Ballot['kind']): void {
    const ballot = this.#latest(candidate, kind);
    if (ballot) ballot.wonAt ??= this.#cluster.sim.now;
  }

  #send(row: TraceRow): void {
    const [isVoting, pre, response] = VOTING.exec(row.verb) ?? [];
    if (!isVoting || this.#sent.has(row.id)) return;
    const ends = [this.#indexOf(row.from), this.#indexOf(row.to)] as const;
    const [candidate, voter] = response ? [ends[1], ends[0]] : ends;
    const kind = pre ? 'pre' : 'vote';
    const ballot = response
      ? this.#ballots.findLast(
          (b) => b.candidate === candidate && b.kind === kind && b.replies[voter] === 'ignored',
        )
      : this.#latest(candidate, kind);
    if (!ballot || voter < 0) return;
    if (response) ballot.replies[voter] = 'dropped';
    // A further request to the same member belongs to a ballot that was not accepted.
    else if (this.#wasAsked(ballot, voter)) return;
    this.#sent.set(row.id, { ballot, voter, isRequest: !response });
  }

  #wasAsked(ballot: Ballot, voter: number): boolean {
    return [...this.#sent.values()].some((s) => s.ballot === ballot && s.voter === voter);
  }

  #arrive(): void {
    const { current, now } = this.#cluster.sim;
    const sent = this.#sent.get(current.seq);
    if (!sent) return;
    const { ballot, voter, isRequest } = sent;
    const answer = (current.data as Message).reject ? 'no' : 'yes';
    ballot.replies[voter] = isRequest ? 'ignored' : answer;
    ballot.until = now;
  }
}
