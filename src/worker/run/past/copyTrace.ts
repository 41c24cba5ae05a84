import type { Trace, TraceMarks } from '../../../engine/sim/Trace.ts';

/** Gives an empty trace the rows that another one still has from before a moment. */
export function copyTrace(from: Trace, to: Trace, until: TraceMarks): void {
  for (const ring of ['caused', 'background'] as const) {
    const rows = [];
    const isBackground = ring === 'background';
    let row = from.row(until[ring] - 1, isBackground);
    for (; row; row = from.row(row.n - 1, isBackground)) rows.push(row);
    to.rewind({ ...to.marks(), stored: until.stored, [ring]: until[ring] - rows.length });
    for (const one of rows.reverse()) {
      const { id: seq, cause, root } = one;
      to.add({ seq, cause, root, from: one.from, to: one.to }, one.at, one.until, one);
    }
  }
}
