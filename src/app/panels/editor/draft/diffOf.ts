import { equalJson } from '../../../../go/json/jsonValue.ts';
import type { AppliedObject } from '../../../../kubectl/apply/applyText.ts';
import { withoutLastApplied } from '../../../../kubectl/apply/lastApplied.ts';
import { objectYaml } from '../../../../kubectl/print/objectYaml.ts';
import type { DiffLine } from '../../../base/kit/lineDiff.ts';
import { folded, lineDiff } from '../../../base/kit/lineDiff.ts';

interface Templated {
  readonly kind?: string;
  readonly metadata?: { readonly name?: string; readonly namespace?: string };
  readonly spec?: { readonly template?: { readonly metadata?: object; readonly spec?: object } };
}

/** Returns the Pod that an object is, or that its template makes. */
export function podOf(o: AppliedObject['after']): object | undefined {
  const { kind, metadata, spec } = (o ?? {}) as Templated;
  if (kind === 'Pod') return o;
  if (!spec?.template?.spec) return undefined;
  const { name, namespace } = metadata ?? {};
  const own = { ...spec.template.metadata, name: `${name}-…`, namespace };
  return { apiVersion: 'v1', kind: 'Pod', metadata: own, spec: spec.template.spec };
}

const NOISE = new Set([
  'resourceVersion',
  'uid',
  'generation',
  'creationTimestamp',
  'managedFields',
]);

/** Leaves out the status and what every write changes. */
function essence(o: NonNullable<AppliedObject['after']>) {
  const { status: _, ...rest } = withoutLastApplied(o) as typeof o & { status?: unknown };
  const own = Object.entries(rest.metadata ?? {}).filter(([k, v]) => {
    return !NOISE.has(k) && !(k === 'annotations' && Object.keys(v as object).length === 0);
  });
  return { ...rest, metadata: Object.fromEntries(own) };
}

/** YAML without the status and what every write changes. */
export function readableYaml(o: AppliedObject['after']): string {
  return o ? objectYaml(essence(o)) : '';
}

/** Returns what an Apply has done to an object. kubectl also says "configured" if it has stayed the same. */
export function outcomeOf({ verb, before, after }: AppliedObject): AppliedObject['verb'] {
  return before && after && equalJson(essence(before), essence(after)) ? 'unchanged' : verb;
}

/** Returns whether an Apply has created or changed an object. */
export function isWritten(applied: AppliedObject): boolean {
  return ['created', 'configured'].includes(outcomeOf(applied));
}

/** Returns the lines of the stored object that an Apply has changed, with those around them. */
export function diffOf({ before, after }: AppliedObject): readonly DiffLine[] {
  return folded(lineDiff(readableYaml(before), readableYaml(after)));
}
