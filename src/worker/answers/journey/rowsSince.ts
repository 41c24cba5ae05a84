import type { Trace, TraceRow } from '../../../engine/sim/Trace.ts';

const FIRST_ROWS = 256;

/** Returns the caused rows from a command's first one on, or all that are kept. */
export function rowsSince(trace: Trace, root: number): readonly TraceRow[] {
  for (let max = FIRST_ROWS; ; max *= 4) {
    const rows = trace.caused(0, max);
    const first = rows.findIndex((r) => r.root === root && r.cause === root);
    if (first > 0) return rows.slice(first);
    if (rows.length < max) return rows;
  }
}

/** Returns whether a row is a packet on the Pod network. */
export function isPacket({ kind, object }: TraceRow): boolean {
  return (kind === 'packet' || kind === 'lost') && /^(?:tcp|udp) /.test(object);
}
