import type { Node } from '../../engine/api/core/node/fields.ts';
import { isCondition, taintSpec } from '../../engine/api/helpers/taintSpec.ts';
import type { Trace, TraceRow } from '../../engine/sim/Trace.ts';

/** How far back the read that precedes a patch is looked for, in rows of the trace. */
const ROWS_BACK = 500;

/** Returns the taints that the client had read before it sent this patch, which has the whole new list. */
function taintsBefore(trace: Trace, patch: TraceRow): readonly string[] {
  for (let back = 1; back <= ROWS_BACK; back++) {
    const row = trace.row(patch.n - back, false);
    if (row?.kind !== 'response' || row.to !== patch.from) continue;
    const read = (row.body ?? {}) as Node & { readonly items?: readonly Node[] };
    const nodes = read.kind === 'NodeList' ? read.items : read.kind === 'Node' ? [read] : [];
    const node = nodes?.find(({ metadata }) => patch.object.endsWith(`/${metadata?.name}`));
    if (node) return node.spec?.taints?.map(taintSpec) ?? [];
  }
  return [];
}

/**
 * Summarizes a user's patch of a Node: `unschedulable true`, `labels a=b`, `labels a-`, or `taints` and
 * the first new one. The patch has not been validated yet.
 */
export function nodePatchNote(trace: Trace, row: TraceRow): string | undefined {
  const { kind, verb, object, body } = row;
  if (kind !== 'request' || verb !== 'PATCH' || !/^\/api\/v1\/nodes\/[^/]+$/.test(object))
    return undefined;
  const { metadata, spec } = (body ?? {}) as Node;
  if (spec?.unschedulable !== undefined)
    return `unschedulable ${spec.unschedulable ? 'true' : 'false'}`;
  if (spec?.taints !== undefined) {
    const all = [spec.taints].flat();
    const own = all.filter((taint) => typeof taint?.key === 'string' && !isCondition(taint));
    const before = taintsBefore(trace, row);
    return `taints ${own.map(taintSpec).find((taint) => !before.includes(taint)) ?? '[]'}`;
  }
  const labels = Object.entries(metadata?.labels ?? {});
  const set = labels.filter(([, value]) => typeof value === 'string');
  if (set.length > 0) return `labels ${set.map((pair) => pair.join('=')).join()}`;
  return labels.length > 0 ? `labels ${labels.map(([key]) => key).join()}-` : undefined;
}
