import type { Cluster } from '../../../engine/Cluster.ts';
import type { TraceRowView } from '../../../protocol/rows.ts';
import { traceRowView } from '../../rows/traceRowView.ts';

const ROWS_MAX = 5_000;

/** Selects trace rows; without `root` and `background` those of all users' chains. */
export interface TraceQuestion {
  readonly root?: number;
  /** Running number of the first row. */
  readonly since?: number;
  readonly kinds?: readonly TraceRowView['kind'][];
  /** Rows that no user's command caused. */
  readonly background?: boolean;
  /** Maximum number of newest rows to return; the default is 5,000. */
  readonly limit?: number;
}

/** Returns the trace rows that a question selects, oldest first. */
export function traceRows(cluster: Cluster, a: TraceQuestion): readonly TraceRowView[] {
  const { sim } = cluster;
  const background = a.background === true || a.root === 0;
  const since = a.since ?? 0;
  const all = background ? sim.trace.background(since) : sim.trace.caused(since);
  const rows = all.filter(
    (r) => (a.root === undefined || r.root === a.root) && (!a.kinds || a.kinds.includes(r.kind)),
  );
  return rows.slice(-(a.limit ?? ROWS_MAX)).map((r) => traceRowView(sim, r));
}
