import type { Ballot, Election, MemberState } from '../../../../protocol/failover.ts';

/** Ballots that were under way at the same time. */
interface Round {
  readonly pre: Ballot[];
  readonly votes: Ballot[];
}

/** An election timer within a beat, in ticks. It runs from `from` down to `to`. */
export interface Timer {
  readonly member: number;
  readonly length: number;
  readonly from: number;
  readonly to: number;
}

/** What one beat of an election draws. */
export interface ElectionBeat {
  readonly step: 'heartbeats' | 'silence' | 'pre' | 'vote' | 'elected' | 'kept' | 'stuck' | 'open';
  readonly members: readonly MemberState[];
  readonly timers: readonly Timer[];
  /** The ballots whose messages travel, or at the end the ballot that decided. */
  readonly ballots: readonly Ballot[];
  /** Failed rounds before this beat, shown or not. */
  readonly failed: number;
}

/** Of more rounds than these, the first ones and the last are shown. */
const ROUNDS_MAX = 3;

/** Returns whether a member's process runs. */
export function isRunning(m: MemberState): boolean {
  return m.condition === 'up' || m.condition === 'cut';
}

/** Returns a member's role if it runs, and its condition if that is not normal. */
export function statesOf(m: MemberState): readonly string[] {
  return [
    ...(isRunning(m) ? [m.isLearner ? 'learner' : m.role] : []),
    ...(m.condition === 'up' ? [] : [m.condition]),
  ];
}

/** Returns the number of members that have a vote. */
export function votersOf(members: readonly MemberState[]): number {
  return members.filter((m) => !m.isLearner && m.condition !== 'removed').length;
}

/** Returns the number of votes that a ballot got, with the candidate's own. */
export function votesOf({ replies }: Ballot): number {
  return replies.filter((r) => r === 'own' || r === 'yes').length;
}

/** Returns the index of the leader of the newest term, or -1. */
export function leaderOf(members: readonly MemberState[]): number {
  const term = Math.max(...members.map((m) => (m.role === 'leader' ? m.term : -1)));
  return members.findIndex((m) => m.role === 'leader' && m.term === term);
}

/** Groups ballots into rounds. A round ends when none of its messages is under way. */
function roundsOf(ballots: readonly Ballot[]): readonly Round[] {
  const rounds: Round[] = [];
  for (const ballot of ballots) {
    const last = rounds.at(-1);
    const own = (b: Ballot): boolean => b.candidate === ballot.candidate;
    const overlaps = last && [...last.pre, ...last.votes].some((b) => b.until >= ballot.at);
    const joins =
      ballot.kind === 'vote' ? last && !last.votes.some(own) : overlaps && !last.pre.some(own);
    if (!joins) rounds.push({ pre: [], votes: [] });
    rounds.at(-1)![ballot.kind === 'pre' ? 'pre' : 'votes'].push(ballot);
  }
  return rounds;
}

/** Returns the timers of the members that have one, as they ran during the last `ticks`. */
function timersOf(members: readonly MemberState[], ticks = 0): readonly Timer[] {
  return members.flatMap((m, member) => {
    const from = Math.min(m.timeout, m.left + ticks);
    const hasTimer = isRunning(m) && m.role !== 'leader' && !m.isLearner;
    return hasTimer ? [{ member, length: m.timeout, from, to: m.left }] : [];
  });
}

/** Returns the members when the last ballot began, with the role that each candidate had. */
function duringBallots(ballots: readonly Ballot[]): readonly MemberState[] {
  return ballots.at(-1)!.after.map((m, i) => {
    const ballot = ballots.find((b) => b.candidate === i);
    if (!ballot) return m;
    return { ...m, term: ballot.term, role: ballot.kind === 'pre' ? 'preCandidate' : 'candidate' };
  });
}

function roundBeats(round: Round, failed: number, ticks: number): readonly ElectionBeat[] {
  const { before, candidate } = round.pre[0] ?? round.votes[0]!;
  const ended = before.map((m, i) => (i === candidate ? { ...m, left: 0 } : m));
  const timers = timersOf(ended, ticks);
  const voting = (step: 'pre' | 'vote', ballots: readonly Ballot[]): ElectionBeat[] => {
    if (ballots.length === 0) return [];
    const members = duringBallots(ballots);
    return [{ step, members, timers: timersOf(members), ballots, failed }];
  };
  return [
    { step: 'silence', members: ended, timers, ballots: [], failed },
    ...voting('pre', round.pre),
    ...voting('vote', round.votes),
  ];
}

function lastBeat({ ballots, after: members, quorum }: Election, rounds: number): ElectionBeat {
  const leader = leaderOf(members);
  const won = ballots.findLast(
    (b) => b.kind === 'vote' && b.wonAt !== undefined && b.candidate === leader,
  );
  const timers = timersOf(members);
  if (won) return { step: 'elected', members, timers, ballots: [won], failed: rounds - 1 };
  const end = { members, timers, ballots: ballots.slice(-1), failed: rounds };
  if (members.every((m) => m.reaches.length < quorum)) return { ...end, step: 'stuck' };
  return { ...end, step: leader < 0 ? 'open' : 'kept' };
}

/** Returns the beats of an election. Without a leader before it, it begins with the timers. */
export function electionBeats(election: Election): readonly ElectionBeat[] {
  const { before, tickUs } = election;
  const rounds = roundsOf(election.ballots);
  const startOf = (r: Round): number => (r.pre[0] ?? r.votes[0]!).at;
  const shown = rounds.flatMap((round, i) => {
    if (i >= ROUNDS_MAX - 1 && i < rounds.length - 1) return [];
    const since = i === 0 ? election.from : startOf(rounds[i - 1]!);
    return roundBeats(round, i, Math.ceil((startOf(round) - since) / tickUs));
  });
  const timers = timersOf(before);
  const first = { step: 'heartbeats', members: before, timers, ballots: [], failed: 0 } as const;
  return [...(leaderOf(before) < 0 ? [] : [first]), ...shown, lastBeat(election, rounds.length)];
}
