import type { JsonPatchOp } from '../../../../engine/api/patch/jsonPatch.ts';
import { jsonPatch, JsonPatchError } from '../../../../engine/api/patch/jsonPatch.ts';
import { isMap } from '../../../../engine/go/json/jsonValue.ts';
import { BuildError } from '../BuildError.ts';
import type { Resource } from '../Resource.ts';
import { readValue } from '../tree/readTrees.ts';
import { checkSize, Mapping, setStrings } from '../tree/Tree.ts';
import { fromJson, toJson } from '../tree/treeJson.ts';

function parsedJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    throw new BuildError('a patch that begins with "[" must be JSON');
  }
}

/** Reads the operations of a JSON patch, which may be written in YAML. */
export function readOperations(text: string): readonly JsonPatchOp[] {
  const value = (text.startsWith('[') ? parsedJson(text) : readValue(text)) ?? [];
  if (Array.isArray(value) && value.every((op) => op === null || isMap(op)))
    return value.map((op: JsonPatchOp | null) => op ?? {});
  const found = isMap(value) ? 'object' : typeof value;
  throw new BuildError(`json: cannot unmarshal ${found} into Go value of type jsonpatch.Patch`);
}

/** Returns the map or list that holds the last part of a JSON pointer. */
function parentAt(document: unknown, pointer: string): object | undefined {
  let at = pointer.includes('/') ? document : undefined;
  for (const part of pointer.split('/').slice(1, -1)) {
    const key = part.replaceAll('~1', '/').replaceAll('~0', '~');
    if (Array.isArray(at)) at = /^-?\d+$/.test(key) ? at.at(Number(key)) : undefined;
    else at = isMap(at) && Object.hasOwn(at, key) ? at[key] : undefined;
  }
  return typeof at === 'object' && at !== null ? at : undefined;
}

/** Returns the message for an operation with a path whose parent is missing. */
function missingParent(document: unknown, { op, path, from }: JsonPatchOp): string | undefined {
  const name = typeof op === 'string' ? op : 'unknown';
  const missing = (what: string): string =>
    `${name} operation does not apply: ${name === 'test' ? '' : 'doc '}is missing ${what}: missing value`;
  if (!/^(?:add|remove|replace|move|copy|test)$/.test(name)) return `Unexpected kind: ${name}`;
  const hasFrom = name === 'move' || name === 'copy';
  if (hasFrom && typeof from !== 'string') return `${name} operation failed to decode from`;
  if (hasFrom && !parentAt(document, from as string))
    return missing(`from path: ${from as string}`);
  if (typeof path !== 'string') return `${name} operation failed to decode path: missing value`;
  if (parentAt(document, path) || (path === '' && /replace|test/.test(name))) return undefined;
  if (hasFrom) return missing(`destination path: ${path}`);
  return missing(/add|remove/.test(name) ? `path: "${path}"` : `path: ${path}`);
}

/** Returns the message for an operation that fails at the last part of its path. */
function failure(document: unknown, operation: JsonPatchOp, reason: string): string {
  const { op, path } = operation as { op: string; path: string };
  if (reason === 'test failed') return `testing value ${path} failed: test failed`;
  if (op === 'replace')
    return `replace operation does not apply: doc is missing key: ${path}: missing value`;
  const cause =
    Array.isArray(parentAt(document, path)) && /index/.test(reason)
      ? `Unable to access invalid index: ${reason.replace(/.*index /, '')}: invalid index referenced`
      : `${reason}: missing value`;
  return `error in ${op} for path: '${path}': ${cause}`;
}

function applied(document: unknown, operation: JsonPatchOp): unknown {
  const missing = missingParent(document, operation);
  if (missing) throw new BuildError(missing);
  try {
    const result = jsonPatch(document, [operation]);
    if (operation.op === 'copy') checkSize(result);
    return result;
  } catch (error) {
    if (!(error instanceof JsonPatchError)) throw error;
    throw new BuildError(failure(document, operation, error.message));
  }
}

/** Applies a JSON patch, with the messages of gopkg.in/evanphx/json-patch.v4. */
export function applyOperations(r: Resource, operations: readonly JsonPatchOp[]): void {
  const tree = fromJson(operations.reduce(applied, toJson(r.tree)), 'yaml');
  if (!(tree instanceof Mapping)) throw new BuildError('the result of a patch must be an object');
  r.tree = tree;
  setStrings(r.metadata, 'annotations', r.strings('annotations'));
  if (r.history.ids.length > 0 || r.history.isHashed) r.metadata.child('annotations');
}
