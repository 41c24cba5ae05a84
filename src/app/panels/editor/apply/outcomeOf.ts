import { equalJson } from '../../../../engine/go/json/jsonValue.ts';
import type { AppliedObject } from '../../../../clients/kubectl/apply/applyText.ts';
import { withoutLastApplied } from '../../../../engine/kubectl/apply/lastApplied.ts';

const NOISE = new Set([
  'resourceVersion',
  'uid',
  'generation',
  'creationTimestamp',
  'managedFields',
]);

/** Returns an object without its `status`, kubectl's last-applied annotation, and the `metadata` that the API server maintains. */
export function essence(o: NonNullable<AppliedObject['after']>) {
  const { status: _, ...rest } = withoutLastApplied(o) as typeof o & { status?: unknown };
  const own = Object.entries(rest.metadata ?? {}).filter(([k, v]) => {
    return !NOISE.has(k) && !(k === 'annotations' && Object.keys(v as object).length === 0);
  });
  return { ...rest, metadata: Object.fromEntries(own) };
}

/** Returns what an Apply has done to an object. kubectl also says "configured" if it has stayed the same. */
export function outcomeOf({ verb, before, after }: AppliedObject): AppliedObject['verb'] {
  return before && after && equalJson(essence(before), essence(after)) ? 'unchanged' : verb;
}

/** Returns whether an Apply has created or changed an object. */
export function isWritten(applied: AppliedObject): boolean {
  return ['created', 'configured'].includes(outcomeOf(applied));
}
