import { REVIEW } from '../../engine/api/admissionregistration/reviewVerb.ts';
import type { Simulation } from '../../engine/sim/Simulation.ts';
import type { TraceRow } from '../../engine/sim/Trace.ts';
import type { TraceRowView } from '../../protocol/rows.ts';
import { traceNote } from './traceNote.ts';
import { nodePatchNote } from './nodePatchNote.ts';

/** Returns a trace row with actor names and a short note in place of its payload. */
export function traceRowView(sim: Simulation, row: TraceRow): TraceRowView {
  const { body: _, pod, ...r } = row;
  const from = sim.actor(r.from)?.name ?? '';
  const podName = pod && `${pod.node}/Pod ${pod.key.split('/')[1]}`;
  // A client sends the request, and a webhook sends the response.
  const podEnd = r.kind === (r.verb === REVIEW ? 'response' : 'request') ? 'from' : 'to';
  return {
    ...r,
    note: nodePatchNote(sim.trace, row) ?? traceNote(row),
    from,
    to: sim.actor(r.to)?.name ?? '',
    ...(podName && { [podEnd]: podName }),
  };
}
