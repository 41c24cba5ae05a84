import { isMap } from '../../go/json/jsonValue.ts';
import type { Kind } from '../../api/Kind.ts';
import type { KubeObject } from '../../api/meta/ObjectMeta.ts';
import type { BodyType } from '../body/readAs.ts';
import { readAs } from '../body/readAs.ts';
import { jsonPatch, JsonPatchError } from '../../api/patch/jsonPatch.ts';

type Mutable = BodyType & Pick<Kind, 'defaults'>;

/** Decodes and defaults the result of a policy or webhook. Returns the error as text. */
export function decodeMutated(kind: Mutable, data: unknown): KubeObject | string {
  const { value, error } = readAs(kind, data);
  return error ?? kind.defaults(value as KubeObject);
}

/** Applies the JSON patch of a policy or webhook. Returns the error as text. */
export function patchObject(
  kind: Mutable,
  object: KubeObject,
  patch: unknown,
): KubeObject | string {
  if (!Array.isArray(patch) || !patch.every(isMap)) return 'the patch is not a list of operations';
  try {
    return decodeMutated(kind, jsonPatch(object, patch));
  } catch (error) {
    if (error instanceof JsonPatchError) return error.message;
    throw error;
  }
}
