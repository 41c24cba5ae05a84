import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import type { Cluster } from '../../../engine/Cluster.ts';
import type { TraceRow } from '../../../engine/sim/Trace.ts';
import type { TraceMark } from '../../../protocol/journey.ts';
import { isPacket, rowsSince } from './rowsSince.ts';

/** Limits of one reading: rows, and the commands whose beginning is looked up. */
const ROWS_MAX = 4096;
const ROOTS_MAX = 8;

/** Returns whether a command begins with a client on the host, `kubectl exec` or `kubectl run`. */
function isTyped(first: TraceRow): boolean {
  if (isPacket(first)) return true;
  if (first.kind !== 'request') return false;
  if (/\/pods\/[^/]+\/(?:exec|attach)$/.test(first.object)) return true;
  const labels = (first.body as KubeObject | undefined)?.metadata?.labels;
  return first.object.endsWith('/pods') && labels?.['run'] !== undefined;
}

/** Finds the newest typed command that has sent its first packets since a mark. `root` is 0 without one. */
export function typedRequest(
  { sim: { trace } }: Cluster,
  { since, after }: TraceMark,
  restoredAt: number,
): { readonly root: number; readonly mark: TraceMark } {
  const packets = trace.caused(since, ROWS_MAX).filter((r) => r.root > after && isPacket(r));
  const roots = [...new Set(packets.map((r) => r.root))].sort((a, b) => b - a);
  const root = roots.slice(0, ROOTS_MAX).find((candidate) => {
    const [first] = rowsSince(trace, candidate);
    // A restore replays the last visit's requests, which the user has already seen.
    if (!first || first.at < restoredAt) return false;
    return first.root === candidate && first.cause === candidate && isTyped(first);
  });
  return { root: root ?? 0, mark: { since: trace.marks().caused, after: roots[0] ?? after } };
}
