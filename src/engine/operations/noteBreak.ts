import type { ClusterCommand } from '../api/ClusterCommand.ts';
import type { Simulation } from '../sim/Simulation.ts';

/** Traces the beginning of a fault of the catalogue. The row does not name the fault. */
export function noteBreak(sim: Simulation, c: Extract<ClusterCommand, { do: 'break' }>): void {
  const kubelet = sim.find(`${c.machine}/kubelet`);
  if (!kubelet || (c.step !== 'begin' && c.step !== 'puzzle')) return;
  sim.note(kubelet, { kind: 'work', verb: 'Broken', object: c.machine });
}
