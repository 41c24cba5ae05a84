import { withFormField } from '../../api/fields/decode.ts';
import type { Kind } from '../../api/Kind.ts';
import type { KubeObject, ObjectMeta } from '../../api/meta/ObjectMeta.ts';
import { OBJECT_META } from '../../api/meta/ObjectMeta.ts';
import type { ApiResponse } from '../../api/Request.ts';
import type { RequestInfo } from '../requestInfo.ts';
import { badRequest } from '../status.ts';
import { withMetadata } from '../storage.ts';

/** Returns the metadata of an object; empty when it has none. */
export function metaOf(o: KubeObject): ObjectMeta {
  return o.metadata ?? NONE;
}

const NONE: ObjectMeta = {};

/**
 * Sets the request's namespace on an object and rejects a different one. Clears the namespace of a
 * cluster-scoped kind.
 * Models: apiserver pkg/registry/rest EnsureObjectNamespaceMatchesRequestNamespace
 */
export function inNamespace<T extends KubeObject>(
  o: T,
  kind: Kind,
  info: RequestInfo,
): T | ApiResponse {
  const meta = metaOf(o);
  const want = kind.namespaced ? info.namespace : '';
  const has = meta.namespace ?? '';
  if (has === want) return o;
  if (want === '') {
    const { namespace: _, ...metadata } = meta;
    return { ...o, metadata };
  }
  if (has === '') return withMetadata(o, withFormField(OBJECT_META, meta, 'namespace', want)) as T;
  return badRequest(
    'the namespace of the provided object does not match the namespace sent on the request',
  );
}

/** Refuses an object whose name is not the path's. Models: handlers/rest.go checkName */
export function checkName(o: KubeObject, name: string): ApiResponse | undefined {
  const has = metaOf(o).name ?? '';
  if (has === name) return undefined;
  if (has === '') {
    return badRequest(
      `the name of the object (${name} based on URL) was undeterminable: name must be provided`,
    );
  }
  return badRequest(`the name of the object (${has}) does not match the name on the URL (${name})`);
}
