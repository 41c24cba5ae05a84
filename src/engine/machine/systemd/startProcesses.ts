import { runsInContainer } from '../../runtime/daemons.ts';
import type { Actor } from '../../sim/Actor.ts';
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

/** Starts processes, except those of containers. The units of a machine that boots start with its kernel. */
export function startProcesses(actors: readonly Actor[]): void {
  for (const a of actors) {
    const unit = unitOf(a);
    if (unit) systemdOf(a.sim, a.machine)!.start(unit);
    else if (!runsInContainer(a)) a.sim.start(a);
  }
}
