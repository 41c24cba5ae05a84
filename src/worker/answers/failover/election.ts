import type { ClusterCommand } from '../../../engine/api/ClusterCommand.ts';
import { ETCD_PATH } from '../../../engine/api/EtcdCall.ts';
import { TICK_US } from '../../../engine/etcd/Etcd.ts';
import type { EtcdRequest } from '../../../engine/etcd/EtcdApi.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import type { Ballot, Election } from '../../../protocol/failover.ts';
import { ELECTION_SPAN_US } from '../../../protocol/failover.ts';
import { etcdMajority } from '../../simulated/etcdMembers.ts';
import type { Run } from '../../run/Run.ts';
import { BallotRecorder } from './BallotRecorder.ts';
import { replayAround, stepProcess } from './replayAround.ts';

/** Faults that follow each other within this time are one cause. */
const TOGETHER_US = SECOND;

/** Time after the result in which the last responses arrive and a cut-off leader steps down. */
const SETTLE_US = 2 * SECOND;

/** A follower that has heard its leader within these ticks is in contact with it. */
const CONTACT_TICKS = 3;

/** Returns the type of a command's request to etcd. */
function changeOf(c: ClusterCommand): string | undefined {
  if (c.do !== 'request' || c.path !== ETCD_PATH) return undefined;
  return (c.body as { request?: EtcdRequest } | undefined)?.request?.type;
}

/** Returns the time of the fault or change of members that led to an election at `at`. */
function causeOf(run: Run, at: number): number {
  const { config } = run.cluster;
  const isWorker = (target: string): boolean =>
    config.workers.some((m) => m.name === target.split('/')[0]);
  const recent = run.commandsFrom(0).filter((c) => c.at <= at && c.at > at - ELECTION_SPAN_US);
  const faults = recent
    .filter(({ command: c }) =>
      c.do === 'fault' ? !isWorker(c.fault.target) : changeOf(c) === 'memberRemove',
    )
    .map((c) => c.at);
  const first = faults.findLast((time, i) => time - (faults[i - 1] ?? -Infinity) > TOGETHER_US);
  // The picture begins after an addition, so that the new member has a place in it.
  const added = recent
    .filter((c) => changeOf(c.command) === 'memberAdd')
    .map((c) => c.at + TICK_US);
  return Math.max(first ?? at - ELECTION_SPAN_US, ...added.filter((time) => time < at));
}

/** Returns whether repeating a ballot is useless: no majority is left, or one follows a leader. */
function isHopeless({ after }: Ballot, quorum: number): boolean {
  if (after.every((m) => m.reaches.length < quorum)) return true;
  const inContact = after.filter(
    (m) =>
      after[m.lead]?.role === 'leader' &&
      m.reaches.includes(m.lead) &&
      (m.role === 'leader' || m.timeout - m.left <= CONTACT_TICKS),
  );
  return inContact.length >= quorum;
}

/** Replays the election that is under way at a time, or has just ended, on a copy of the cluster. */
export function election(run: Run, { at }: { readonly at: number }): Election | undefined {
  const from = causeOf(run, at);
  const copy = replayAround(run, from - 1, at);
  const { cluster } = copy;
  const recorder = new BallotRecorder(cluster);
  const before = recorder.states();
  let until = at + ELECTION_SPAN_US;
  while (stepProcess(copy, until)) {
    const begun = recorder.read();
    if (!recorder.accepts || cluster.sim.now < at) continue;
    const isWon = recorder.ballots.some((b) => b.kind === 'vote' && (b.wonAt ?? 0) >= at);
    if (!isWon && !(begun && isHopeless(begun, etcdMajority(cluster).quorum))) continue;
    recorder.accepts = false;
    until = cluster.sim.now + SETTLE_US;
  }
  const { ballots } = recorder;
  if (ballots.length === 0) return undefined;
  const { quorum } = etcdMajority(cluster);
  return { quorum, tickUs: TICK_US, from, before, ballots, after: recorder.states() };
}
