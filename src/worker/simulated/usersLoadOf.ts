import type { Then } from '../../engine/network/client/Then.ts';
import type { KernelActor } from '../../engine/network/kernel/KernelActor.ts';
import type { Simulation } from '../../engine/sim/Simulation.ts';

/** Returns the endless load, if a client program is one of its requests. */
export function usersLoadOf(sim: Simulation, then: Then) {
  if (then.what !== 'loads.done' && then.what !== 'loads.opened') return undefined;
  const run = (sim.actor(then.actor) as KernelActor).loads.state.runs.get(then.data.run);
  return run?.then ? undefined : run;
}
