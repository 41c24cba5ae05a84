import type { KubeObject } from '../../engine/api/meta/ObjectMeta.ts';
import type { JsonPatchOp } from '../../engine/api/patch/jsonPatch.ts';
import { jsonPatch } from '../../engine/api/patch/jsonPatch.ts';
import { mergePatch } from '../../engine/api/patch/mergePatch.ts';
import { strategicMerge } from '../../engine/api/patch/strategicMerge.ts';
import { kindOfObject } from '../../engine/api/kinds.ts';
import { KubectlError } from '../client/errors.ts';
import type { Json } from '../print/read.ts';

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
