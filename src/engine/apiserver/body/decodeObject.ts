import { apiVersionOf } from '../../api/Kind.ts';
import { kindOfObject } from '../../api/kinds.ts';
import type { KubeObject } from '../../api/meta/ObjectMeta.ts';
import type { FieldValidation } from '../options/writeOptions.ts';
import type { ApiResponse } from '../../api/Request.ts';
import { badRequest } from '../status.ts';
import { emptyLike } from '../storage.ts';
import { decodeCustomObject } from './decodeCustomObject.ts';
import type { BodyType, DecodedObject } from './readAs.ts';
import { complaints, readAs, strictText } from './readAs.ts';
import type { Body } from './readBody.ts';

const NONE: readonly string[] = [];
const SCHEME = 'in scheme "pkg/runtime/scheme.go:111"';

/** Names that Go's internal packages have where they are not the group's first part. */
const PACKAGES: Readonly<Record<string, string>> = {
  '': 'core',
  'rbac.authorization.k8s.io': 'rbac',
};

/** Package of a group's internal types, as conversion errors name it: `core`, `apps`. */
export function internalPackage(group: string): string {
  return PACKAGES[group] ?? group.split('.')[0]!;
}

/** Describes the mismatch when a body declares another type; otherwise returns undefined. */
export function typeMismatch(
  data: unknown,
  as: BodyType,
): { got: string; version: string; why: string } | undefined {
  const { apiVersion, kind: name } = (data ?? {}) as { apiVersion?: unknown; kind?: unknown };
  const own = apiVersionOf(as);
  const version = typeof apiVersion === 'string' && apiVersion !== '' ? apiVersion : own;
  const got = typeof name === 'string' && name !== '' ? name : as.kind;
  if (version === own && got === as.kind) return undefined;
  const short = version.slice(version.indexOf('/') + 1);
  const known = kindOfObject(version, got);
  const why = known
    ? `converting (${short}.${got}) to (${internalPackage(as.group)}.${as.kind}): unknown conversion`
    : `no kind ${JSON.stringify(got)} is registered for version ${JSON.stringify(version)} ${SCHEME}`;
  return { got, version: short, why };
}

function cannotHandle({ kind, version }: BodyType, why: string): ApiResponse {
  return badRequest(`${kind} in version "${version}" cannot be handled as a ${kind}: ${why}`);
}

/** Adds kind and apiVersion, which a body may omit. */
function typed(o: KubeObject, as: BodyType): KubeObject {
  if (o.kind === as.kind && o.apiVersion !== undefined) return o;
  const out = emptyLike(o);
  out['kind'] = as.kind;
  out['apiVersion'] = apiVersionOf(as);
  return Object.assign(out, o);
}

/**
 * Decodes a body as a kind. `level` decides whether unknown and duplicate fields cause a warning,
 * an error or nothing.
 * Models: apiserver pkg/endpoints/handlers/create.go, rest.go transformDecodeError
 */
export function decodeObject<T = KubeObject>(
  body: Body,
  as: BodyType,
  level: FieldValidation,
): DecodedObject<T> | ApiResponse {
  if (as.custom) {
    return decodeCustomObject(body, as, level) as DecodedObject<T> | ApiResponse;
  }
  const other = typeMismatch(body.data, as);
  if (other) {
    const { got, version, why } = other;
    return badRequest(
      `${got} in version ${JSON.stringify(version)} cannot be handled as a ${as.kind}: ${why}`,
    );
  }
  const { value, unknown, error } = readAs(as, body.data);
  if (error !== undefined) return cannotHandle(as, error);
  if (level === 'Strict' && unknown.length + body.duplicates.length > 0) {
    const text = body.yaml ? strictText(body, unknown) : complaints(body, unknown).join(', ');
    return cannotHandle(as, `strict decoding error: ${text}`);
  }
  const warnings = level === 'Ignore' ? NONE : complaints(body, unknown);
  return { object: typed(value as KubeObject, as) as T, warnings };
}
