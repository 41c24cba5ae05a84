import { computedKey } from '../../../base/kit/translate.ts';
import type { Ballot, Election, MemberState } from '../../../../protocol/failover.ts';
import type { Beat } from '../../../base/stores/Scene.ts';
import type { HopParams } from '../../../base/story/Hop.ts';
import type { ElectionBeat } from './electionBeats.ts';
import { isRunning, leaderOf, votersOf, votesOf } from './electionBeats.ts';

type Words = readonly [key: string, params?: HopParams];

const BEAT_MS = { heartbeats: 3500, silence: 4500, pre: 4200, vote: 4200 } as const;
const END_MS = 3500;

/** Formats µs as seconds with one decimal. */
export function tenths(us: number): string {
  return (us / 1e6).toFixed(1);
}

function unstartedVoter(members: readonly MemberState[]): string | undefined {
  return members.find((m) => m.condition === 'unstarted' && !m.isLearner)?.machine;
}

function silence({ before }: Election, { members, failed }: ElectionBeat): Words {
  if (failed > 0) return [failed > 1 ? 'again.many' : 'again', { failed }];
  const old = members[leaderOf(before)];
  if (!old) return ['none'];
  const leader = { leader: old.machine };
  if (old.condition !== 'up') return [old.condition, leader];
  if (old.role !== 'leader') return ['down', leader];
  const first = members.find(
    (m) => isRunning(m) && !m.isLearner && m.role !== 'leader' && m.left === 0,
  );
  return ['unheard', { ...leader, member: first?.machine ?? '' }];
}

/** Describes a single candidate's ballot by the replies that decided it. */
function outcome(ballot: Ballot, quorum: number): Words {
  const { replies, after, wonAt } = ballot;
  const votes = votesOf(ballot);
  const nameOf = (reply: Ballot['replies'][number]): HopParams => ({
    voter: after[replies.indexOf(reply)]?.machine ?? '',
    others: votes - 1,
    votes,
  });
  if (wonAt !== undefined) return [['alone', 'one'][votes - 1] ?? 'many', nameOf('yes')];
  if (votes >= quorum) return ['late'];
  const reason = (['ignored', 'no'] as const).find((r) => replies.includes(r));
  return reason && ballot.kind === 'pre' ? [reason, nameOf(reason)] : ['few', { votes }];
}

function voting({ quorum }: Election, { step, ballots, members }: ElectionBeat): Words {
  const winner = ballots.find((b) => b.wonAt !== undefined);
  const ballot = winner ?? ballots[0]!;
  const params = { candidate: members[ballot.candidate]!.machine, candidates: ballots.length };
  if (ballots.length > 1) return [step === 'vote' && !winner ? 'split' : 'several', params];
  const [key, own] = outcome(ballot, quorum);
  return [key, { ...params, ...own }];
}

function elected({ before, from }: Election, { members, ballots }: ElectionBeat): Words {
  const { candidate, wonAt = from } = ballots[0]!;
  const old = members[leaderOf(before)];
  const params = { leader: members[candidate]!.machine, seconds: tenths(wonAt - from) };
  if (!old) return ['back', params];
  if (old.condition === 'cut') return ['cut', { ...params, old: old.machine }];
  return [isRunning(old) ? 'replaced' : 'gap', params];
}

function wordsOf(election: Election, beat: ElectionBeat): Words {
  const { step, members, ballots } = beat;
  switch (step) {
    case 'heartbeats': {
      const member = unstartedVoter(members);
      if (member) return ['unstarted', { member }];
      return [members.length > 1 ? 'sent' : 'alone', { seconds: tenths(election.tickUs) }];
    }
    case 'silence':
      return silence(election, beat);
    case 'pre':
    case 'vote':
      return voting(election, beat);
    case 'elected':
      return elected(election, beat);
    case 'kept': {
      const member = members[ballots[0]!.candidate]!.machine;
      return ['end', { leader: members[leaderOf(members)]!.machine, member }];
    }
    default: {
      const reached = Math.max(...members.map((m) => m.reaches.length));
      const member = step === 'stuck' ? unstartedVoter(members) : undefined;
      return member ? ['unstarted', { reached, member }] : ['end', { reached }];
    }
  }
}

/** Returns the name, caption and duration of a beat. */
export function electionWords(election: Election, beat: ElectionBeat): Beat {
  const { step, members } = beat;
  const [key, params] = wordsOf(election, beat);
  const results: Partial<Record<typeof step, Beat['result']>> = {
    stuck: 'failed',
    open: 'waiting',
  };
  const result = results[step];
  return {
    name: `election:${step}`,
    caption: computedKey(`election:${step}.${key}`),
    params: { quorum: election.quorum, all: votersOf(members), ...params },
    ms: step in BEAT_MS ? BEAT_MS[step as keyof typeof BEAT_MS] : END_MS,
    ...(result && { result }),
  };
}
