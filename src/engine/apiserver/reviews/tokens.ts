import { SECOND } from '../../sim/time.ts';
import type { UserInfo } from '../Request.ts';
import { accountGroups, accountUser } from '../serviceAccountNames.ts';
import type { Environment } from '../Task.ts';
import type { Bound } from '../../api/core/serviceaccount/token.ts';
import { ISSUER, readClaims } from '../../api/core/serviceaccount/token.ts';

const GROUPS_ALL = 'system:authenticated';

type Lookup = Pick<Environment, 'get' | 'now' | 'host'>;

function isThere(env: Lookup, resource: string, namespace: string, b: Bound | undefined): boolean {
  return b === undefined || env.get(resource, namespace, b.name)?.metadata?.uid === b.uid;
}

/**
 * Returns the user of a ServiceAccount token. Returns undefined when the token is invalid or
 * expired, or its bound object is gone.
 * Models: pkg/serviceaccount/jwt.go, claims.go
 */
export function userOfToken(token: string, env: Lookup, audience = ISSUER): UserInfo | undefined {
  const claims = readClaims(token, env.host);
  if (!claims?.aud.includes(audience) || claims.exp * SECOND <= env.now) return undefined;
  const { namespace, serviceaccount, pod, secret } = claims['kubernetes.io'];
  const uid = env.get('serviceaccounts', namespace, serviceaccount.name)?.metadata?.uid;
  if (uid === undefined || (serviceaccount.uid ?? (pod && uid)) !== uid) return undefined;
  if (!isThere(env, 'pods', namespace, pod)) return undefined;
  if (!isThere(env, 'secrets', namespace, secret)) return undefined;
  const extra: Record<string, readonly string[]> = {};
  if (pod) {
    extra['authentication.kubernetes.io/pod-name'] = [pod.name];
    extra['authentication.kubernetes.io/pod-uid'] = [pod.uid];
  }
  return {
    username: accountUser(namespace, serviceaccount.name),
    uid,
    groups: [...accountGroups(namespace), GROUPS_ALL],
    ...(pod ? { extra } : {}),
  };
}
