import type { Cluster } from '../../engine/Cluster.ts';
import { SECOND } from '../../engine/sim/time.ts';
import type { CauseKind } from '../../engine/startup/ProgramFailure.ts';
import { etcdMajority, etcdMembers } from './etcdMembers.ts';
import type { Ailment } from './ailments.ts';

/** Programs in the order in which they need each other. All others come after them. */
const CHAIN = ['containerd', 'kubelet', 'etcd', 'kube-apiserver'];

/** Causes that a program also reports when what it connects to is broken. */
const CONNECTING: ReadonlySet<CauseKind> = new Set(['address', 'certificate', 'rights', 'probe']);

/** A server that has just started refuses rights for a moment. */
const RIGHTS_US = 12 * SECOND;
const LASTED_US = 3 * SECOND;

function rankOf({ program }: Ailment): number {
  return CHAIN.includes(program) ? CHAIN.indexOf(program) : CHAIN.length;
}

/** Returns whether a program only reports that something else does not answer. */
export function isWaiting({ failure }: Ailment): boolean {
  if (failure?.kind === 'probe') return /statuscode: 5\d\d/.test(failure.log);
  return failure?.kind === 'dependency' || failure?.kind === 'lease';
}

/** Returns whether an ailment has lasted long enough to be no part of a restart. */
export function hasLasted(a: Ailment, now: number): boolean {
  const kind = a.failure?.kind;
  if (kind === 'rights') return now - a.since >= RIGHTS_US;
  const mayPass = kind === undefined || kind === 'probe' || isWaiting(a);
  return !mayPass || a.failure?.exitCode !== undefined || now - a.since >= LASTED_US;
}

/** Returns the machines of the voters of etcd that do not run, if the others are no majority. */
export function missingVoters(c: Cluster): readonly string[] {
  const voters = etcdMembers(c).filter((m) => !m.isLearner);
  const down = voters.filter((m) => !m.process?.up).map((m) => m.machine);
  return voters.length - down.length < etcdMajority(c).quorum ? down : [];
}

/** Returns the ailments that follow from no other one, those that more depends on first. */
export function rootCauses(c: Cluster, all: readonly Ailment[]): readonly Ailment[] {
  const own = all.filter((a) => !isWaiting(a));
  const isBroken = (id: string): boolean => own.some((a) => a.id === id) || !c.sim.find(id)?.up;
  const hasServer = c.apiServers.some((s) => !isBroken(s.name));
  const follows = (a: Ailment): boolean => {
    const { program, failure, site } = a;
    if (!failure || !CONNECTING.has(failure.kind) || program === 'etcd') return false;
    // A program that ends on a setting does so whatever else is broken.
    if (program === 'kube-apiserver')
      return failure.setting === '--etcd-servers' && isBroken(`${site.machine}/etcd`);
    if (failure.exitCode !== undefined) return false;
    const isStatic = site.runtime.statics.runOf(program) !== undefined;
    return isStatic ? isBroken(`${site.machine}/kube-apiserver`) : !hasServer;
  };
  return own.filter((a) => !follows(a)).sort((a, b) => rankOf(a) - rankOf(b));
}
