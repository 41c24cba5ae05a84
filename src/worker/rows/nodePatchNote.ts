import type { Node, Taint } from '../../engine/api/core/node/fields.ts';
import { taintSpec } from '../../engine/api/helpers/taintSpec.ts';
import type { Trace, TraceRow } from '../../engine/sim/Trace.ts';

/** How far back the read that precedes a patch is looked for, in rows of the trace. */
const ROWS_BACK = 500;

/** Returns the taints that the sender had read before this patch, which has the whole new list. */
function taintsBefore(trace: Trace, patch: TraceRow): readonly string[] | undefined {
  for (let back = 1; back <= ROWS_BACK; back++) {
    const row = trace.row(patch.n - back, false);
    if (row?.kind !== 'response' || row.to !== patch.from) continue;
    const read = (row.body ?? {}) as Node & { readonly items?: readonly Node[] };
    const nodes = read.kind === 'NodeList' ? read.items : read.kind === 'Node' ? [read] : [];
    const node = nodes?.find(({ metadata }) => patch.object.endsWith(`/${metadata?.name}`));
    if (node) return node.spec?.taints?.map(taintSpec) ?? [];
  }
  return undefined;
}

function taintsNote(trace: Trace, patch: TraceRow, taints: readonly Taint[]): string {
  const before = taintsBefore(trace, patch);
  if (!before) return '';
  const after = taints.filter((taint) => typeof taint?.key === 'string').map(taintSpec);
  const added = after.find((taint) => !before.includes(taint));
  const removed = before.find((taint) => !after.includes(taint));
  return added ? `taints ${added}` : removed ? `taints ${removed}-` : '';
}

/**
 * Summarizes what a patch changes in a Node: `unschedulable true`, `labels a=b`, `labels a-`,
 * `taints a:NoSchedule`, or `taints a:NoSchedule-`. The patch has not been validated yet.
 */
export function nodePatchNote(trace: Trace, row: TraceRow): string | undefined {
  const { kind, verb, object, body } = row;
  if (kind !== 'request' || verb !== 'PATCH' || !/^\/api\/v1\/nodes\/[^/]+$/.test(object))
    return undefined;
  const { metadata, spec } = (body ?? {}) as Node;
  if (spec?.unschedulable !== undefined)
    return `unschedulable ${spec.unschedulable ? 'true' : 'false'}`;
  if (spec?.taints !== undefined) return taintsNote(trace, row, [spec.taints].flat());
  const labels = Object.entries(metadata?.labels ?? {});
  const set = labels.filter(([, value]) => typeof value === 'string');
  if (set.length > 0) return `labels ${set.map((pair) => pair.join('=')).join()}`;
  return labels.length > 0 ? `labels ${labels.map(([key]) => key).join()}-` : undefined;
}
