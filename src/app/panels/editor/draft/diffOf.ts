import type { AppliedObject } from '../../../../clients/kubectl/apply/applyText.ts';
import { objectYaml } from '../../../../engine/kubectl/print/objectYaml.ts';
import type { DiffLine } from '../../../base/kit/lineDiff.ts';
import { folded, lineDiff } from '../../../base/kit/lineDiff.ts';
import { essence } from '../apply/outcomeOf.ts';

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

/** YAML without the status and what every write changes. */
export function readableYaml(o: AppliedObject['after']): string {
  return o ? objectYaml(essence(o)) : '';
}

/** Returns the lines of the stored object that an Apply has changed, with those around them. */
export function diffOf({ before, after }: AppliedObject): readonly DiffLine[] {
  return folded(lineDiff(readableYaml(before), readableYaml(after)));
}
