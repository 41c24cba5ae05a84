import { runsInContainer } from '../../runtime/daemons.ts';
import type { ContainerdActor } from '../../runtime/ContainerdActor.ts';
import type { Actor, StopKind } from '../../sim/Actor.ts';
import type { Simulation } from '../../sim/Simulation.ts';
import type { UnitName } from '../../startup/Unit.ts';
import { UNIT_NAMES } from '../../startup/Unit.ts';
import type { Systemd } from './Systemd.ts';

/** Returns the service manager of a machine. */
export function systemdOf(sim: Simulation, machine: string): Systemd | undefined {
  return sim.find(`${machine}/kernel`)?.parts.get('systemd') as Systemd | undefined;
}

/** Returns the unit that runs a process, if there is one. */
export function unitOf({ name, machine }: Actor): UnitName | undefined {
  return UNIT_NAMES.find((unit) => name === `${machine}/${unit}`);
}

const CONTROL_PLANE = /\/(?:etcd|kube-(?:apiserver|controller-manager|scheduler))$/;

/** Returns whether a process is etcd, an API server, a scheduler or a controller manager. */
export const isOfControlPlane = ({ name }: Actor): boolean => CONTROL_PLANE.test(name);

/** Returns the containers that run a process of the control plane, if its kubelet manages them. */
function staticsOf({ sim, name, machine }: Actor) {
  if (!CONTROL_PLANE.test(name)) return undefined;
  const { statics } = (sim.find(`${machine}/containerd`) as ContainerdActor).containerd;
  return statics.isManaged ? statics : undefined;
}

/** Stops a process from outside. The kubelet does not restart one of the control plane. */
export function stopProcess(process: Actor, how: StopKind): void {
  process.sim.stop(process, how);
  staticsOf(process)?.follow(process.program);
}

/**
 * Starts processes, except those of add-ons. The units of a machine that boots start with its kernel.
 * A process of the control plane starts as a new container, and with its machine only if the kubelet does.
 */
export function startProcesses(actors: readonly Actor[]): void {
  const managed = actors.filter(staticsOf);
  for (const a of actors) {
    const unit = unitOf(a);
    if (unit) systemdOf(a.sim, a.machine)!.start(unit);
    else if (!runsInContainer(a) && !managed.includes(a)) a.sim.start(a);
  }
  for (const a of managed) {
    const [statics, program] = [staticsOf(a)!, a.program];
    if (actors.some((other) => other.machine === a.machine && unitOf(other) && !other.up))
      statics.release(program);
    else if (statics.runOf(program)?.containers[0]) statics.start(program);
  }
}
