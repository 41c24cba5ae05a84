import type { Simulation } from '../../engine/sim/Simulation.ts';
import type { TraceRow } from '../../engine/sim/Trace.ts';
import type { TraceRowView } from '../../protocol/rows.ts';
import { traceNote } from './traceNote.ts';

/** Returns a trace row with actor names and a short note in place of its payload. */
export function traceRowView(sim: Simulation, row: TraceRow): TraceRowView {
  const { body: _, ...r } = row;
  return {
    ...r,
    note: traceNote(row),
    from: sim.actor(r.from)?.name ?? '',
    to: sim.actor(r.to)?.name ?? '',
  };
}
