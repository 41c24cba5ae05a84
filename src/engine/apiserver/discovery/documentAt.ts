import type { Definition } from '../../api/apiextensions/customresourcedefinition/fields.ts';
import type { ApiRequest, ApiResponse } from '../../api/Request.ts';
import { noSuchPath, noSuchResource, notModelled } from '../status.ts';
import type { Environment } from '../Task.ts';
import { discovery, hasOpenapi, isGroup, openapiIndex, rootIndex, UNSERVED } from './documents.ts';

/** Returns the document at a non-resource path, or undefined. */
export function documentAt(
  r: ApiRequest,
  definitions: readonly Definition[],
  env: Environment,
): ApiResponse | undefined {
  const found = discovery(r, definitions, env);
  if (found) return found;
  const { path } = r;
  if (path === '/') return rootIndex();
  if (UNSERVED.includes(path)) return notModelled(path);
  const [, root = '', of = '', ...rest] = path.split('/');
  if (root !== 'openapi') return undefined;
  const name = rest.join('/');
  if (of === 'v3' && name === '') return openapiIndex();
  if (of === 'v2' || (of === 'v3' && hasOpenapi(name))) return notModelled(`OpenAPI at ${path}`);
  return { code: 404, body: '' };
}

/** Returns 404: as plain text for an unknown group, as a Status for an unknown version. */
export function unknownPath(path: string): ApiResponse {
  const [, root = '', group = ''] = path.split('/');
  if (root === 'api' && group !== '') return noSuchResource();
  const known = root === 'apis' && group !== '' && isGroup(group);
  return known ? noSuchResource() : noSuchPath();
}
