import type { KubeObject } from '../../api/meta/ObjectMeta.ts';
import type { JsonPatchOp } from '../../api/patch/jsonPatch.ts';
import { jsonPatch } from '../../api/patch/jsonPatch.ts';
import { mergePatch } from '../../api/patch/mergePatch.ts';
import { strategicMerge } from '../../api/patch/strategicMerge.ts';
import { kindOfObject } from '../../api/kinds.ts';
import { KubectlError } from '../errors.ts';

type Json = Readonly<Record<string, unknown>>;

/** Applies a patch without the API server. `type` begins with `json`, `merge` or `strategic`. */
export function patchLocally(o: KubeObject, type: string, patch: unknown): KubeObject {
  if (
    typeof patch !== 'object' ||
    patch === null ||
    Array.isArray(patch) !== type.startsWith('json')
  ) {
    throw new KubectlError('Invalid JSON Patch');
  }
  if (Array.isArray(patch)) return jsonPatch(o, patch as JsonPatchOp[]) as KubeObject;
  const kind = type.startsWith('strategic') && kindOfObject(o.apiVersion ?? '', o.kind ?? '');
  return (
    kind ? strategicMerge(o as Json, patch as Json, kind.fields) : mergePatch(o, patch)
  ) as KubeObject;
}
