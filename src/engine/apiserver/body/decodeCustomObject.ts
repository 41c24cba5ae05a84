import { apiVersionOf } from '../../api/Kind.ts';
import { invalid } from '../../api/meta/FieldError.ts';
import type { KubeObject } from '../../api/meta/ObjectMeta.ts';
import type { FieldValidation } from '../options/writeOptions.ts';
import type { ApiResponse } from '../../api/Request.ts';
import { badRequest, invalidObject, warned } from '../status.ts';
import type { BodyType, DecodedObject } from './readAs.ts';
import { readAs, strictText, strictWarnings } from './readAs.ts';
import type { Body } from './readBody.ts';

/**
 * Decodes a body as a custom resource, which must be of the version and kind that the path names.
 * Models: apiextensions-apiserver pkg/apiserver/customresource_handler.go schemaCoercingDecoder
 */
export function decodeCustomObject(
  body: Body,
  as: BodyType,
  level: FieldValidation,
): DecodedObject | ApiResponse {
  const { value, unknown, error } = readAs(as, body.data);
  const object = value as KubeObject;
  const { apiVersion = apiVersionOf(as), kind = as.kind } = object;
  const warnings = level === 'Ignore' ? [] : strictWarnings(body.duplicates, unknown);
  if (apiVersion !== apiVersionOf(as)) {
    const text = `the API version in the data (${apiVersion}) does not match the expected API version (${apiVersionOf(as)})`;
    return warned(badRequest(text), warnings);
  }
  const cannot = `${as.kind} in version "${as.version}" cannot be handled as a ${as.kind}`;
  if (error !== undefined) return badRequest(`${cannot}: ${error}`);
  if (level === 'Strict' && warnings.length > 0) {
    return badRequest(`${cannot}: strict decoding error: ${strictText(body, unknown)}`);
  }
  if (kind !== as.kind) {
    const wrong = invalid('kind', kind, `must be ${as.kind}`);
    return invalidObject({ group: as.group, kind }, object.metadata?.name ?? '', [wrong]);
  }
  return { object: { ...object, apiVersion, kind }, warnings };
}
