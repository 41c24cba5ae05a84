import type { Lease } from '../../../engine/api/coordination/lease/fields.ts';
import type { Cluster } from '../../../engine/Cluster.ts';
import type { Proposal } from '../../../engine/etcd/EtcdApi.ts';
import { REQUEST_TIMEOUT_US } from '../../../engine/etcd/Etcd.ts';
import type { EtcdActor } from '../../../engine/etcd/EtcdActor.ts';
import { majorityOf } from '../../../engine/etcd/members/EtcdCluster.ts';
import { appliedCluster } from '../../../engine/etcd/members/newestProcess.ts';
import type { Entry } from '../../../engine/etcd/raft/Message.ts';
import type { RoleSpan } from '../../../engine/etcd/RoleSpan.ts';
import { parseRfc3339 } from '../../../engine/sim/rfc3339.ts';
import type {
  ControlPlaneView,
  EntryView,
  LeaseView,
  MemberRole,
  MemberView,
} from '../../../protocol/controlPlane.ts';
import type { PlacedMember } from '../../simulated/etcdMembers.ts';
import { etcdMajority, etcdMembers, isCutOff } from '../../simulated/etcdMembers.ts';
import { newestMember } from '../../simulated/newestMember.ts';
import { exceeds } from '../../run/presetLimits.ts';

/** Entries that are shown of each log. */
const ENTRIES = 8;

const LEADERS = ['kube-scheduler', 'kube-controller-manager'];

const UNSTARTED = {
  role: 'unstarted',
  term: 0,
  commit: 0,
  leader: '',
  vote: '',
  silentTicks: 0,
  cutOff: false,
  latencyMs: 0,
  roles: [],
} as const;

function roleOf(role: RoleSpan['role']): MemberRole {
  return role === 'preCandidate' ? 'candidate' : role;
}

/** Returns a member's roles, merging a pre-vote and its campaign into one candidacy. */
function rolesOf(all: readonly RoleSpan[]): MemberView['roles'] {
  return all
    .map(({ at, role, term }) => ({ from: at, role: roleOf(role), term }))
    .filter((r, i, rows) => r.role !== rows[i - 1]?.role);
}

/** Describes an entry's store operation in etcd's terms. */
function whatOf(e: Entry | undefined): string {
  const request = (e?.data as Proposal | null | undefined)?.request;
  if (!request) return '';
  const op = request.type === 'txn' ? request.success[0] : undefined;
  return op ? `${op.op} ${op.key}` : request.type;
}

/** Returns the member that leads the newest term. */
function leaderOf(members: readonly EtcdActor[]): EtcdActor | undefined {
  return members
    .filter((m) => m.up && m.etcd.state.role === 'leader')
    .sort((a, b) => b.etcd.state.term - a.etcd.state.term)[0];
}

function entryView(
  m: EtcdActor | undefined,
  leader: EtcdActor | undefined,
  index: number,
): EntryView {
  const e = m?.etcd.state.log.at(index);
  const right = leader?.etcd.state.log.at(index);
  const committed = e !== undefined && index <= m!.etcd.state.commit;
  const doomed = e !== undefined && !committed && leader !== undefined && right?.term !== e.term;
  return { index, term: e?.term ?? 0, committed, doomed, what: whatOf(e) };
}

function processView(c: Cluster, m: EtcdActor, members: readonly PlacedMember[]) {
  const { sim } = c;
  const s = m.etcd.state;
  const machineOf = (id: number): string => members.find((x) => x.id === id)?.machine ?? '';
  const others = members.flatMap(({ process }) => (process && process !== m ? process : []));
  const latencies = others.map((o) => sim.network.link(m.machine, o.machine).latencyUs);
  return {
    role: m.up ? roleOf(s.role) : 'stopped',
    term: s.term,
    commit: s.commit,
    leader: machineOf(s.lead),
    vote: machineOf(s.vote),
    silentTicks: s.role === 'leader' ? 0 : s.electionElapsed,
    cutOff: isCutOff(m, members),
    latencyMs: Math.max(0, ...latencies) / 1000,
    roles: rolesOf(s.roles),
  } as const;
}

function memberViews(c: Cluster): readonly MemberView[] {
  const members = etcdMembers(c);
  const processes = members.flatMap((m) => m.process ?? []);
  const leader = leaderOf(processes);
  const last = Math.max(0, ...processes.map((m) => m.etcd.state.log.end - 1));
  const first = Math.max(1, last - ENTRIES + 1);
  return members.map(({ key, peerUrls, machine, isLearner, process }) => ({
    key,
    peerUrl: peerUrls.join(),
    machine,
    isLearner,
    ...(process ? processView(c, process, members) : UNSTARTED),
    log: Array.from({ length: last - first + 1 }, (_, i) => entryView(process, leader, first + i)),
  }));
}

/** Returns a Lease's view, without the random part of the holder's identity. */
function leaseView(value: unknown): LeaseView {
  const { metadata, spec } = value as Lease;
  return {
    name: metadata?.name ?? '',
    holder: (spec?.holderIdentity ?? '').split('_')[0]!,
    seconds: spec?.leaseDurationSeconds ?? 0,
    renewedAt: parseRfc3339(spec?.renewTime ?? '') ?? 0,
    acquiredAt: parseRfc3339(spec?.acquireTime ?? '') ?? 0,
  };
}

function leasesIn(c: Cluster, namespace: string): readonly LeaseView[] {
  const all: LeaseView[] = [];
  const prefix = `/registry/leases/${namespace}`;
  newestMember(c).state.kvs.range(`${prefix}/`, `${prefix}0`, (kv) => {
    all.push(leaseView(kv.value));
  });
  return all;
}

function waitingWrites(c: Cluster): ControlPlaneView['waiting'] {
  const up = c.etcds.filter((m) => m.up);
  const since = up.flatMap((m) =>
    m.etcd.state.proposals.values().map((w) => w.deadline - REQUEST_TIMEOUT_US),
  );
  return { count: since.length, since: Math.min(c.sim.now, ...since) };
}

/** Returns the current internal state of the control plane. */
export function controlPlaneView(c: Cluster): ControlPlaneView {
  const { formerVoters: voters } = appliedCluster(c.etcds);
  const ends = (l: LeaseView): number => l.renewedAt + l.seconds * 1e6;
  return {
    now: c.sim.now,
    ...etcdMajority(c),
    before: voters === undefined ? undefined : { voters, quorum: majorityOf(voters) },
    members: memberViews(c),
    replayable: !exceeds(c, 'copy'),
    waiting: waitingWrites(c),
    leaders: leasesIn(c, 'kube-system').filter((l) => LEADERS.includes(l.name)),
    nodes: leasesIn(c, 'kube-node-lease').toSorted((a, b) => ends(a) - ends(b)),
  };
}
