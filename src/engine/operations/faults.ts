import type { Fault } from '../api/ClusterCommand.ts';
import type { ClusterConfig, MachineConfig } from '../api/ClusterConfig.ts';
import {
  isOfControlPlane,
  startProcesses,
  stopProcess,
  systemdOf,
  unitOf,
} from '../machine/systemd/startProcesses.ts';
import { runsInContainer } from '../runtime/daemons.ts';
import type { ContainerdActor } from '../runtime/ContainerdActor.ts';
import type { Actor } from '../sim/Actor.ts';
import type { Simulation } from '../sim/Simulation.ts';
import { canonicalQuantity } from '../api/quantity.ts';
import { MS } from '../sim/time.ts';
import type { EtcdActor } from '../etcd/EtcdActor.ts';
import { objectsForStandIns } from '../machine/objectsForStandIns.ts';
import { ALL_MACHINES, CONTROL_PLANE_TARGET, ZONE_LABEL, zoneOfTarget } from '../api/machines.ts';

/** Exit code of a process that SIGKILL ended. */
const KILLED = 137;

/** The parts of a cluster that faults use. */
interface Faulty {
  readonly config: Pick<ClusterConfig, 'preset'>;
  readonly sim: Simulation;
  readonly etcds: readonly EtcdActor[];
  readonly runtimes: readonly ContainerdActor[];
  present(): readonly MachineConfig[];
  actorsOn(machine: string): readonly Actor[];
}

/** Returns the machines of `*`, `zone=zone-a` or `worker-1`. A Node's label says which zone it is in. */
function machinesOf(c: Faulty, target: string): readonly MachineConfig[] {
  const zone = zoneOfTarget(target);
  if (zone === undefined)
    return c.present().filter(({ name }) => name === target || target === ALL_MACHINES);
  const objects = c.etcds.length > 0 ? objectsForStandIns(c.etcds)() : undefined;
  return c.present().filter((m) => {
    const labels = objects?.get(`Node/${m.name}`)?.metadata?.labels ?? m.labels;
    return (labels[ZONE_LABEL] ?? '') === zone;
  });
}

/** Returns the processes of a target: those of its machines, `worker-1/kubelet`, or `control-plane`. */
function targets(c: Faulty, target: string): readonly Actor[] {
  const [machine = '', process] = target.split('/');
  const machines = machinesOf(c, machine);
  // A machine may have this name too. A program cannot start on a machine that is off.
  if (target === CONTROL_PLANE_TARGET && machines.length === 0)
    return c.sim.actors.filter((a) => isOfControlPlane(a) && c.sim.find(`${a.machine}/kernel`)?.up);
  return machines
    .flatMap((m) => c.actorsOn(m.name))
    .filter((a) => process === undefined || a.name === target);
}

/** A container that runs in a Pod, found by the Pod's `namespace/name`. */
function runningContainer(c: Faulty, pod: string, name: string | undefined) {
  for (const runtime of c.runtimes.filter((r) => r.up)) {
    const own = runtime.containerd.state.pods.values().filter(({ key }) => key === pod);
    const all = own.flatMap(({ containers }) => containers);
    const found = all.find((x) => x.state === 'running' && (name ?? x.name) === x.name);
    if (found) return { runtime, id: found.id };
  }
  return undefined;
}

/** Returns why a fault is invalid, or undefined. */
export function faultError(c: Faulty, f: Fault): string | undefined {
  const machine = (name: string): string | undefined =>
    c.present().some((m) => m.name === name) ? undefined : `no machine ${name}`;
  switch (f.kind) {
    case 'stop':
    case 'start':
    case 'restart':
      if (f.target === ALL_MACHINES && f.kind !== 'start' && c.config.preset)
        return 'not modelled: stopping all machines of a large cluster; stop a zone instead';
      return targets(c, f.target).length > 0 ? undefined : `no machine or process ${f.target}`;
    case 'kill-container':
      return runningContainer(c, f.target, f.container)
        ? undefined
        : `no running container in Pod ${f.target}`;
    case 'partition':
    case 'link':
      return machine(f.target) ?? (f.from === undefined ? undefined : machine(f.from));
    case 'heal':
      return machine(f.target);
    case 'pressure':
      return machine(f.target) ?? pressureError(f);
    default:
      return `not modelled: fault ${String((f as { kind?: unknown }).kind)}`;
  }
}

/** Applies a fault. Links change in both directions unless the fault is one-way. */
export function applyFault(c: Faulty, f: Fault): void {
  switch (f.kind) {
    case 'stop':
    case 'start':
    case 'restart':
      return power(c, f);
    case 'kill-container': {
      const found = runningContainer(c, f.target, f.container);
      if (!found) return;
      c.sim.note(found.runtime, { kind: 'work', verb: 'Killed', object: f.target });
      c.sim.trace.onReason?.({
        is: 'killed',
        pod: found.runtime.containerd.container(found.id)?.podUid ?? '',
        run: found.id,
      });
      const exit = { id: found.id, code: KILLED };
      c.sim.schedule(found.runtime, c.sim.now, 'containerd.exit', exit);
      return;
    }
    case 'pressure':
      return starve(c, f);
    default:
      return changeLinks(c, f);
  }
}

function power(c: Faulty, f: Extract<Fault, { kind: 'stop' | 'start' | 'restart' }>): void {
  const { sim } = c;
  const actors = targets(c, f.target);
  const verb = { stop: 'Stopped', start: 'Started', restart: 'Restarted' }[f.kind];
  sim.note(actors[0]!, { kind: 'work', verb, object: f.target });
  if (f.kind !== 'start') {
    for (const a of actors) {
      const unit = a.name === f.target && unitOf(a);
      if (unit) systemdOf(sim, a.machine)!.stop(unit, f.how ?? 'kill');
      else if (a.name === f.target && runsInContainer(a)) endContainers(c, a);
      else stopProcess(a, f.how ?? 'kill');
    }
  }
  if (f.kind !== 'stop') startProcesses(actors);
}

/** A process that runs in a container ends with it; the kubelet starts both again. */
function endContainers(c: Faulty, a: Actor): void {
  const runtime = c.runtimes.find((r) => r.machine === a.machine);
  runtime?.containerd.processes.state.daemons.forEach((name, id) => {
    if (name !== a.name) return;
    c.sim.schedule(runtime, c.sim.now, 'containerd.exit', { id, code: KILLED });
  });
}

type PressureFault = Extract<Fault, { kind: 'pressure' }>;

function pressureError(f: PressureFault): string | undefined {
  if (f.resource !== 'memory' && f.resource !== 'ephemeral-storage') {
    return `not modelled: pressure of ${String(f.resource)}`;
  }
  const { available } = f;
  const bad = available !== undefined && canonicalQuantity(available) === undefined;
  return bad ? `no quantity: ${available}` : undefined;
}

function starve(c: Faulty, f: PressureFault): void {
  const runtime = c.runtimes.find((r) => r.machine === f.target)!;
  const verb = f.available === undefined ? 'PressureGone' : 'Pressure';
  c.sim.note(runtime, { kind: 'work', verb, object: f.target });
  const data = { resource: f.resource, available: f.available ?? '' };
  c.sim.schedule(runtime, c.sim.now, 'containerd.starve', data);
}

type LinkFault = Extract<Fault, { kind: 'partition' | 'link' | 'heal' }>;

function changeLinks(c: Faulty, f: LinkFault): void {
  const first = c.sim.actors.find((a) => a.machine === f.target)!;
  const verb = { partition: 'Partitioned', link: 'LinkChanged', heal: 'Healed' }[f.kind];
  c.sim.note(first, { kind: 'work', verb, object: f.target });
  const { root } = c.sim;
  for (const a of c.sim.actors) {
    if (a.machine === f.target) a.blame = f.kind === 'partition' ? root : 0;
  }
  const others = new Set(c.sim.actors.map((a) => a.machine));
  others.delete(f.target);
  const from = f.kind === 'heal' ? undefined : f.from;
  for (const other of from === undefined ? others : [from]) {
    changeLink(c, f, f.target, other);
    if (f.kind !== 'partition' || f.oneWay !== true) changeLink(c, f, other, f.target);
  }
}

function changeLink(c: Faulty, f: LinkFault, from: string, to: string): void {
  const { network } = c.sim;
  if (f.kind === 'heal') network.reset(from, to);
  else if (f.kind === 'partition') network.set(from, to, { cut: true });
  else {
    network.set(from, to, {
      ...(f.latencyMs === undefined ? {} : { latencyUs: Math.round(f.latencyMs * MS) }),
      ...(f.jitterMs === undefined ? {} : { jitterUs: Math.round(f.jitterMs * MS) }),
      ...(f.lossPercent === undefined ? {} : { lossPpm: Math.round(f.lossPercent * 10_000) }),
    });
  }
}
