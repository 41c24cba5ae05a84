import type { Node } from '../../engine/api/core/node/fields.ts';
import { isCondition, taintSpec } from '../../engine/api/helpers/taintSpec.ts';
import type { TraceRow } from '../../engine/sim/Trace.ts';

/**
 * Summarizes a user's patch of a Node: `unschedulable true`, `labels a=b`, `labels a-`, or `taints` and
 * the first one, which is where kubectl puts a new one. The patch has not been validated yet.
 */
export function nodePatchNote({ kind, verb, object, body }: TraceRow): string | undefined {
  if (kind !== 'request' || verb !== 'PATCH' || !/^\/api\/v1\/nodes\/[^/]+$/.test(object))
    return undefined;
  const { metadata, spec } = (body ?? {}) as Node;
  if (spec?.unschedulable !== undefined) return `unschedulable ${spec.unschedulable === true}`;
  if (spec?.taints !== undefined) {
    const all = [spec.taints].flat();
    const first = all.find((taint) => typeof taint?.key === 'string' && !isCondition(taint));
    return `taints ${first ? taintSpec(first) : '[]'}`;
  }
  const labels = Object.entries(metadata?.labels ?? {});
  const set = labels.filter(([, value]) => typeof value === 'string');
  if (set.length > 0) return `labels ${set.map((pair) => pair.join('=')).join()}`;
  return labels.length > 0 ? `labels ${labels.map(([key]) => key).join()}-` : undefined;
}
