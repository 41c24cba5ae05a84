import { describe, expect, it } from 'vitest';
import type { Fault } from '../../../../engine/api/ClusterCommand.ts';
import type { Message } from '../../../../engine/etcd/raft/Message.ts';
import { cause, pass, runOf, workOf } from '../../../../tooling/testing/failover.ts';
import { sweep } from '../../../../tooling/testing/sweep.ts';
import { election } from '../../../../worker/answers/failover/election.ts';
import type { Run } from '../../../../worker/run/Run.ts';
import TEXTS from './election.en.json' with { type: 'json' };
import type { ElectionBeat } from './electionBeats.ts';
import { electionBeats, leaderOf, votesOf } from './electionBeats.ts';
import { electionWords } from './electionWords.ts';

const HOPS = /^(Campaigns|NoQuorum|SteppedDown|Elected)$/;

interface Wired {
  readonly message: Message;
  readonly sentAt: number;
  arrived: boolean;
}

/** Records Raft's messages where they enter a Link, and marks those that a member handles. */
function tap({ cluster: { sim, etcds } }: Run): readonly Wired[] {
  const wired: Wired[] = [];
  const send = sim.send.bind(sim);
  sim.send = (from, to, entry, options) => {
    const message = entry.data as Message;
    if (entry.what === 'etcd.raft') wired.push({ message, sentAt: sim.now, arrived: false });
    return send(from, to, entry, options);
  };
  for (const { raft } of etcds.map((m) => m.etcd)) {
    const step = raft.step.bind(raft);
    raft.step = (message) => {
      const sent = wired.findLast((w) => w.message === message);
      if (sent) sent.arrived = true;
      step(message);
    };
  }
  return wired;
}

function leading(run: Run): string {
  return run.cluster.etcds.find((m) => m.up && m.etcd.state.role === 'leader')!.machine;
}

function followers(run: Run): readonly string[] {
  return run.cluster.etcds.map((m) => m.machine).filter((m) => m !== leading(run));
}

const off = (target: string): Fault => ({ kind: 'stop', target, how: 'power' });

/** Requests the scene at the first hop, as the page does, then lets the real election happen. */
function play(run: Run, faults: readonly Fault[]) {
  const wired = tap(run);
  pass(run, 0.5);
  const root = cause(run, ...faults);
  while (workOf(run, root, HOPS).length === 0) pass(run, 0.05);
  const { at } = workOf(run, root, HOPS)[0]!;
  const hash = run.cluster.sim.hash();
  const found = election(run, { at })!;
  expect(run.cluster.sim.hash()).toBe(hash);
  pass(run, (found.ballots.at(-1)!.until - run.cluster.sim.now) / 1e6 + 3);
  const beats = electionBeats(found);
  const captions = beats.map((b) => electionWords(found, b).caption.replace('election:', ''));
  expect(captions.filter((key) => !(key in TEXTS))).toEqual([]);
  for (const beat of beats) expectMessages(beat, wired);
  return { found, beats, captions, wired, root };
}

/** Compares each request and response of a beat with the messages on the Links. */
function expectMessages({ ballots }: ElectionBeat, wired: readonly Wired[]): void {
  for (const { kind, candidate, at, term, replies } of ballots) {
    const type = kind === 'pre' ? 'MsgPreVote' : 'MsgVote';
    const between = (t: string, from: number, to: number, since: number): Wired | undefined =>
      wired.find(
        ({ message: m, sentAt }) =>
          m.type === t &&
          m.from === from + 1 &&
          m.to === to + 1 &&
          sentAt >= since &&
          sentAt < at + 0.9e6,
      );
    const real = replies.map((_, voter) => {
      if (voter === candidate) return 'own';
      const request = between(type, candidate, voter, at)!;
      expect(request.message.term).toBe(kind === 'pre' ? term + 1 : term);
      const response = between(`${type}Resp`, voter, candidate, request.sentAt);
      if (!request.arrived) return 'lost';
      if (!response) return 'ignored';
      if (!response.arrived) return 'dropped';
      return response.message.reject ? 'no' : 'yes';
    });
    expect(replies).toEqual(real);
  }
}

/** Compares the first race of timers with the time since each member's last heartbeat. */
function expectTimers({ found, beats, wired }: ReturnType<typeof play>): void {
  const { at, candidate } = found.ballots[0]!;
  const { timers } = beats.find((b) => b.step === 'silence')!;
  expect(timers.filter((t) => t.to === 0).map((t) => t.member)).toEqual([candidate]);
  // A leader that has stepped down has a timer too, which no heartbeat started.
  const former = leaderOf(beats[0]!.members);
  for (const { member, length, to } of timers.filter((t) => t.member !== former)) {
    const heard = wired.findLast(
      ({ message: m, arrived, sentAt }) =>
        arrived && sentAt < at && m.to === member + 1 && /^Msg(Heartbeat|App)$/.test(m.type),
    )!;
    expect(Math.abs((length - to) * found.tickUs - (at - heard.sentAt))).toBeLessThan(
      1.1 * found.tickUs,
    );
  }
}

function expectWinner(run: Run, { beats, root }: ReturnType<typeof play>): void {
  const { step, members, ballots } = beats.at(-1)!;
  const elected = workOf(run, root, /^Elected$/)[0]!;
  expect(step).toBe('elected');
  expect(members[leaderOf(members)]!.machine).toBe(run.cluster.sim.actor(elected.from).machine);
  expect([ballots[0]!.term, ballots[0]!.wonAt]).toEqual([elected.num, elected.at]);
  expect(votesOf(ballots[0]!)).toBeGreaterThan(members.length / 2);
}

describe('the scene of an election [WO40]', () => {
  it.each([3, 4, 5, 6, 7])('of %i members draws the timers and messages of Raft', (members) => {
    for (let seed = 1; seed <= sweep(6, 3); seed++) {
      const run = runOf(seed, members);
      const target = leading(run);
      const [fault, caption] = (
        [
          [off(target), 'silence.off'],
          [{ kind: 'stop', target: `${target}/etcd` }, 'silence.stopped'],
          [{ kind: 'partition', target }, 'silence.cut'],
        ] as const
      )[seed % 3]!;
      const played = play(run, [fault]);
      expect(played.captions.slice(0, 2)).toEqual(['heartbeats.sent', caption]);
      expectTimers(played);
      expectWinner(run, played);
    }
  });

  it('repeats its beats after a split vote', () => {
    const seen = new Set<string>();
    for (let seed = 1; seed <= 30; seed++) {
      const run = runOf(seed, seed % 3 === 0 ? 5 : 3);
      cause(
        run,
        ...followers(run).map((target): Fault => ({ kind: 'link', target, latencyMs: 150 })),
      );
      pass(run, 2);
      const played = play(run, [off(leading(run))]);
      expectWinner(run, played);
      const { captions, found, wired } = played;
      const asked = wired.filter((w) => w.message.type === 'MsgVote');
      const candidacies = new Set(asked.map(({ message: m }) => `${m.from} ${m.term}`));
      expect(found.ballots.filter((b) => b.kind === 'vote')).toHaveLength(candidacies.size);
      captions.forEach((key, i) => {
        if (key === 'vote.split') expect(captions[i + 1]).toMatch(/^silence.again/);
        seen.add(key);
      });
    }
    expect([...seen]).toEqual(
      expect.arrayContaining(['vote.split', 'vote.several', 'pre.several']),
    );
  });

  it('ends without a leader when no majority is left, and elects one when it is back', () => {
    for (const members of [2, 3, 4, 6]) {
      const run = runOf(members, members);
      const lost = followers(run).slice(0, Math.ceil(members / 2));
      const { captions } = play(run, lost.map(off));
      expect(captions).toEqual(['heartbeats.sent', 'silence.down', 'pre.few', 'stuck.end']);
      const back = play(run, [{ kind: 'start', target: lost[0]! }]);
      expect([back.captions[0], back.captions.at(-1)]).toEqual(['silence.none', 'elected.back']);
      expectWinner(run, back);
    }
  });

  it('keeps the leader when a follower is cut off', () => {
    const run = runOf(1, 3);
    const { captions } = play(run, [{ kind: 'partition', target: followers(run)[0]! }]);
    expect(captions).toEqual(['heartbeats.sent', 'silence.unheard', 'pre.few', 'kept.end']);
  });

  it('repeats its beats after a pre-vote that comes too early for the other member', () => {
    const refused = [];
    for (let seed = 1; refused.length === 0 && seed <= 60; seed++) {
      const run = runOf(seed, 3);
      const played = play(run, [off(leading(run))]);
      expectWinner(run, played);
      if (played.captions.includes('pre.ignored')) refused.push(...played.captions.slice(2));
    }
    expect(refused).toEqual(['pre.ignored', 'silence.again', 'pre.one', 'vote.one', 'elected.gap']);
  });

  it('lets a single member elect itself', () => {
    const run = runOf(1, 1);
    const { captions } = play(run, [{ kind: 'restart', target: 'cp-1/etcd' }]);
    expect(captions).toEqual([
      'heartbeats.alone',
      'silence.down',
      'vote.alone',
      'elected.replaced',
    ]);
  });

  it('is the same when it is requested later, after further faults', () => {
    const run = runOf(1, 5);
    const { found } = play(run, [off(leading(run))]);
    cause(run, off(leading(run)));
    pass(run, 200);
    expect(election(run, { at: found.ballots.at(-1)!.wonAt! })).toEqual(found);
  });
});
