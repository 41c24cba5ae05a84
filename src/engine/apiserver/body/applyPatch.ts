import type { Json } from '../../go/json/jsonValue.ts';
import { goValue } from '../../go/json/goValue.ts';
import { isMap } from '../../go/json/jsonValue.ts';
import type { KubeObject } from '../../api/meta/ObjectMeta.ts';
import { JsonSyntaxError, parseGoJson } from '../../go/json/parseGoJson.ts';
import type { BodyType, DecodedObject } from './readAs.ts';
import { typeMismatch } from './decodeObject.ts';
import { convertError } from '../../api/fields/convertError.ts';
import { readAs, strictText, strictWarnings } from './readAs.ts';
import { mediaType } from './readBody.ts';
import { fieldValidation } from '../options/writeOptions.ts';
import type { ApiRequest, ApiResponse } from '../../api/Request.ts';
import { badRequest, failure, invalidPatch, plainError, unprocessable } from '../status.ts';
import type { JsonPatchOp } from '../../api/patch/jsonPatch.ts';
import { jsonPatch, JsonPatchError } from '../../api/patch/jsonPatch.ts';
import { mergePatch } from '../../api/patch/mergePatch.ts';
import { PatchError } from '../../api/patch/PatchError.ts';
import { strategicMerge } from '../../api/patch/strategicMerge.ts';

const JSON_PATCH = 'application/json-patch+json';
const MERGE_PATCH = 'application/merge-patch+json';
const STRATEGIC = 'application/strategic-merge-patch+json';
const APPLY = ['application/apply-patch+yaml', 'application/apply-patch+cbor'];

const OPERATIONS_MAX = 10_000;
const OP_FIELDS = new Set(['op', 'path', 'from', 'value']);

/** Returns a patch's media type, when it is one that is served. */
export function patchType(r: ApiRequest): string | undefined {
  const type = mediaType(r.headers?.['content-type']);
  const served = type === JSON_PATCH || type === MERGE_PATCH || type === STRATEGIC;
  return served || APPLY.includes(type) ? type : undefined;
}

/** Whether the patch is strategic, which custom resources do not support. */
export function isStrategic(r: ApiRequest): boolean {
  return patchType(r) === STRATEGIC;
}

/** Whether the patch is a server-side apply. */
export function isApply(type: string): boolean {
  return APPLY.includes(type);
}

interface Read {
  readonly patch: unknown;
  readonly duplicates: readonly string[];
}

/** Parses the body. Returns Go's error when it is not JSON of the patch type's shape. */
function readPatch(r: ApiRequest, type: string): Read | ApiResponse {
  const prefix = type === STRATEGIC ? '' : 'error decoding patch: ';
  let read: Read;
  try {
    read = parsed(r.body);
  } catch (error) {
    if (!(error instanceof JsonSyntaxError)) throw error;
    return badRequest(`${prefix}${error.message}`);
  }
  const { patch, duplicates } = read;
  const wrong = type === JSON_PATCH ? wrongOps(patch) : wrongType(patch, isMap, MAP);
  if (wrong !== undefined) return badRequest(`${prefix}json: cannot unmarshal ${wrong}`);
  if (!Array.isArray(patch)) return read;
  return { patch: patch.map((op: unknown) => op ?? {}), duplicates };
}

const MAP = 'map[string]interface {}';

/** Returns Go's error for a value of the wrong type, otherwise undefined. Null is always valid. */
function wrongType(v: unknown, fits: (v: unknown) => boolean, type: string): string | undefined {
  if (v === null || fits(v)) return undefined;
  const name = Array.isArray(v) ? 'array' : typeof v === 'boolean' ? 'bool' : typeof v;
  return `${name} into Go value of type ${type}`;
}

function wrongOps(patch: unknown): string | undefined {
  if (!Array.isArray(patch)) return wrongType(patch, Array.isArray, '[]handlers.jsonPatchOp');
  for (const op of patch as readonly unknown[]) {
    const wrong = wrongType(op, isMap, 'handlers.jsonPatchOp');
    if (wrong !== undefined) return wrong;
  }
  return undefined;
}

function parsed(body: unknown): Read {
  if (typeof body !== 'string') return { patch: body ?? null, duplicates: [] };
  const { value, duplicates } = parseGoJson(body);
  return {
    patch: value,
    duplicates: duplicates.map((d) => `duplicate field ${JSON.stringify(d)}`),
  };
}

/** Lists the unknown fields of JSON patch operations. */
function oddFields(ops: readonly unknown[]): readonly string[] {
  const out: string[] = [];
  ops.forEach((op, i) => {
    for (const k of Object.keys(op as object)) {
      if (!OP_FIELDS.has(k)) out.push(`json patch unknown field ${JSON.stringify(`[${i}].${k}`)}`);
    }
  });
  return out;
}

/** Returns the patched object as plain data, with the patch's strict decoding errors. */
function patchedData(
  read: Read,
  type: string,
  target: KubeObject,
  as: BodyType,
): { readonly data: unknown; readonly strict: readonly string[] } | ApiResponse {
  const { patch, duplicates } = read;
  try {
    if (type === STRATEGIC) {
      const data = strategicMerge(target as Json, (patch ?? {}) as Json, as.fields);
      return { data, strict: duplicates };
    }
    if (type === MERGE_PATCH) {
      if (patch === null) return badRequest('Invalid JSON Patch');
      return { data: mergePatch(target, patch), strict: duplicates };
    }
    const ops = (patch ?? []) as readonly JsonPatchOp[];
    if (ops.length > OPERATIONS_MAX) {
      const message = `Request entity too large: The allowed maximum operations in a JSON patch is ${OPERATIONS_MAX}, got ${ops.length}`;
      return failure(413, 'RequestEntityTooLarge', message);
    }
    return { data: jsonPatch(target, ops), strict: [...duplicates, ...oddFields(ops)] };
  } catch (error) {
    if (error instanceof JsonPatchError) return unprocessable();
    if (!(error instanceof PatchError)) throw error;
    if (error.class === 'format') return badRequest(error.message);
    return error.class === 'content' ? unprocessable() : plainError(error.message);
  }
}

/**
 * Applies a patch to an object and decodes the result as the kind.
 * Models: apiserver pkg/endpoints/handlers/patch.go
 */
export function applyPatch(
  r: ApiRequest,
  type: string,
  target: KubeObject,
  as: BodyType,
): DecodedObject | ApiResponse {
  const read = readPatch(r, type);
  if ('code' in read) return read;
  const result = patchedData(read, type, target, as);
  if ('code' in result) return result;
  const { data, strict } = result;
  const shown = (): string => (type === STRATEGIC ? goValue(read.patch) : JSON.stringify(data));
  const other = typeMismatch(data, as);
  if (other) return invalidPatch(shown(), other.why);
  const { value, unknown: found, error } = readAs(as, data);
  if (error !== undefined) {
    return invalidPatch(shown(), (type === STRATEGIC && convertError(as.fields, data)) || error);
  }
  const unknown = [...found].sort();
  const level = fieldValidation(r);
  if (level === 'Strict' && unknown.length + strict.length > 0) {
    const text = strictText({ duplicates: strict, yaml: false }, unknown);
    return invalidPatch(shown(), `strict decoding error: ${text}`);
  }
  const warnings = level === 'Ignore' ? [] : strictWarnings(strict, unknown);
  return { object: value as KubeObject, warnings };
}
