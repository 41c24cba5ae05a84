import { MODE_TRAITS } from '../../engine/api/ProxyMode.ts';
import type { Cluster } from '../../engine/Cluster.ts';
import type { ContainerdActor } from '../../engine/runtime/ContainerdActor.ts';
import { runsInContainer } from '../../engine/runtime/daemons.ts';
import { KernelActor } from '../../engine/network/kernel/KernelActor.ts';
import { KubeProxyActor } from '../../engine/kubeproxy/KubeProxyActor.ts';
import type { Actor } from '../../engine/sim/Actor.ts';
import type { ComponentRow, Symptom } from '../../protocol/rows.ts';
import { ailmentsOf } from './ailments.ts';
import { hasLasted } from './rootCauses.ts';
import { etcdMajority, etcdMembers, isCutOff } from './etcdMembers.ts';

function row(a: Actor, state: ComponentRow['state'], detail: string): ComponentRow {
  const binary = a.program;
  return { id: a.name, machine: a.machine, binary, state: a.up ? state : 'down', detail };
}

function memberRows(c: Cluster): ComponentRow[] {
  const all = etcdMembers(c);
  const { voters: members, quorum } = etcdMajority(c);
  return c.etcds.map((a) => {
    const { role, term, commit, applied, revision } = a.etcd.status();
    const member = all.find((m) => m.process === a);
    const standing = member ? (member.isLearner ? 'learner' : 'voter') : 'outside';
    // The only voter needs no connection to its learners.
    const cutOff = quorum > 1 && isCutOff(a, all);
    const raft = { term, commit, applied, revision, standing, cutOff, members, quorum } as const;
    return { ...row(a, role, `term ${term} · ${commit}`), raft };
  });
}

/** The detail of a program that writes the rules or maps of Services is its mode. */
function plainRow(a: Actor): ComponentRow {
  if (!(a instanceof KubeProxyActor))
    return row(a, 'running', a.program === 'ebpf-agent' ? 'ebpf' : '');
  const { mode, scheduler } = a.proxier.state;
  return {
    ...row(a, 'running', mode),
    ...(MODE_TRAITS[mode].hasVirtualServers ? { scheduler } : {}),
  };
}

/** Returns the symptoms of the programs that fail, by their ids. */
export function symptomsOf(c: Cluster): ReadonlyMap<string, Symptom> {
  const lasting = ailmentsOf(c).filter((a) => hasLasted(a, c.sim.now));
  return new Map(lasting.map((a) => [a.id, a.symptom]));
}

function versionOf({ sim, machine }: Actor, program: string): string | undefined {
  const { statics } = (sim.find(`${machine}/containerd`) as ContainerdActor).containerd;
  return /:(v[\d.]+)$/.exec(statics.runOf(program)?.spec.image ?? '')?.[1];
}

function versioned(a: Actor, state: ComponentRow['state'], detail: string): ComponentRow {
  const plain = row(a, state, detail);
  return { ...plain, version: versionOf(a, plain.binary) };
}

/** Returns rows for the control plane components, whose state changes while they run. */
export function controlPlaneRows(c: Cluster): readonly ComponentRow[] {
  const rows = memberRows(c);
  for (const a of c.apiServers) {
    const { revision, watchers } = a.apiServer.state;
    const serves = { revision, watches: watchers.size };
    rows.push({ ...versioned(a, 'running', `rv ${revision} · ${watchers.size} watch`), serves });
  }
  for (const m of [...c.schedulers, ...c.controllerManagers]) {
    rows.push(versioned(m, m.elector.leading ? 'leader' : 'standby', ''));
  }
  return rows.filter((r) => c.isControlPlane(r.machine));
}

/**
 * Returns rows for all other programs, which are just running or stopped. A kernel is shown as its
 * machine; a containerised program is listed only while a container runs it or it is `failing`.
 */
export function otherRows(
  c: Cluster,
  except: ReadonlySet<string>,
  actors: readonly Actor[] = c.sim.actors,
  failing: ReadonlyMap<string, Symptom> = new Map(),
): readonly ComponentRow[] {
  return actors
    .filter((a) => a.up || !runsInContainer(a) || failing.has(a.name))
    .filter((a) => !(a instanceof KernelActor) && !c.isDormant(a))
    .filter((a) => a !== c.kubectl && !except.has(a.name) && !c.removed.includes(a.machine))
    .map(plainRow);
}
