import { apiPath } from '../api/apiPath.ts';
import type { Kind } from '../api/Kind.ts';
import type { KubeObject } from '../api/meta/ObjectMeta.ts';
import type { KubeRequest } from './KubeRequest.ts';

/**
 * Work that needs the API server. It yields each request and gets the body of the response, or its
 * failure as an exception. The terminal awaits the responses, and a Pod keeps them as plain data.
 */
export type Requests<T = void> = Generator<KubeRequest | { readonly sleepUs: number }, T, unknown>;

export type Query = Readonly<Record<string, string>>;

export interface ObjectName {
  readonly namespace: string;
  readonly name: string;
  readonly subresource?: string;
}

export interface Patch {
  /** The middle of the media type: `strategic-merge-patch`. */
  readonly type: string;
  readonly body: unknown;
}

const JSON_TYPE = { 'content-type': 'application/json', accept: 'application/json' };

export function* getObject(k: Kind, at: ObjectName, query?: Query): Requests<KubeObject> {
  const path = apiPath(k, at.namespace, at.name, at.subresource);
  return (yield { method: 'GET', path, ...(query ? { query } : {}) }) as KubeObject;
}

/** Creates an object. Its resourceVersion is left out, so that the output of `get` can be used. */
export function* createObject(
  k: Kind,
  namespace: string,
  object: KubeObject,
  query: Query,
): Requests<KubeObject> {
  const { resourceVersion, ...metadata } = object.metadata ?? {};
  const body = resourceVersion ? { ...object, metadata } : object;
  const path = apiPath(k, namespace);
  return (yield { method: 'POST', path, query, headers: JSON_TYPE, body }) as KubeObject;
}

export function* updateObject(
  k: Kind,
  at: ObjectName,
  body: unknown,
  query: Query,
): Requests<KubeObject> {
  const path = apiPath(k, at.namespace, at.name);
  return (yield { method: 'PUT', path, query, headers: JSON_TYPE, body }) as KubeObject;
}

export function* sendPatch(
  k: Kind,
  at: ObjectName,
  { type, body }: Patch,
  query: Query,
): Requests<KubeObject> {
  const suffix = type === 'apply-patch' ? 'yaml' : 'json';
  const headers = { 'content-type': `application/${type}+${suffix}`, accept: 'application/json' };
  const path = apiPath(k, at.namespace, at.name, at.subresource);
  return (yield { method: 'PATCH', path, query, headers, body }) as KubeObject;
}

/** Deletes an object and returns the API server's response. */
export function* deleteObject(
  k: Kind,
  at: ObjectName,
  body: unknown,
  query: Query,
): Requests<unknown> {
  const path = apiPath(k, at.namespace, at.name);
  return yield { method: 'DELETE', path, query, headers: JSON_TYPE, body };
}
