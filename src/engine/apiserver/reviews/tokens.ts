import { SECOND } from '../../sim/time.ts';
import type { UserInfo } from '../../api/Request.ts';
import { accountGroups, accountUser } from '../serviceAccountNames.ts';
import type { Environment } from '../Task.ts';
import type { Bound } from '../../api/core/serviceaccount/token.ts';
import { ISSUER, legacyBinding, readClaims } from '../../api/core/serviceaccount/token.ts';
import type { Pod } from '../../api/core/pod/fields.ts';
import type { Secret } from '../../api/core/secret/fields.ts';
import { readToken, TOKEN_PATTERN, TOKEN_PREFIX } from '../../api/helpers/bootstrapToken.ts';
import { base64Encode } from '../../go/base64.ts';

const GROUPS_ALL = 'system:authenticated';
const EXTRA = 'authentication.kubernetes.io/';

type Lookup = Pick<Environment, 'get' | 'now' | 'host'>;

function isThere(env: Lookup, resource: string, namespace: string, b: Bound | undefined): boolean {
  return b === undefined || env.get(resource, namespace, b.name)?.metadata?.uid === b.uid;
}

function nodeOf(env: Lookup, namespace: string, pod: Bound): Bound | undefined {
  const name = (env.get('pods', namespace, pod.name) as Pod).spec?.nodeName ?? '';
  const uid = env.get('nodes', '', name)?.metadata?.uid;
  return uid === undefined ? undefined : { name, uid };
}

function boundExtra(kind: string, b: Bound | undefined): UserInfo['extra'] {
  return b && { [`${EXTRA}${kind}-name`]: [b.name], [`${EXTRA}${kind}-uid`]: [b.uid] };
}

function userOfAccount(namespace: string, { name, uid }: Bound): UserInfo {
  return {
    username: accountUser(namespace, name),
    uid,
    groups: [...accountGroups(namespace), GROUPS_ALL],
  };
}

/** Models: plugin/pkg/auth/authenticator/token/bootstrap */
function userOfBootstrapToken(token: string, id: string, env: Lookup): UserInfo | undefined {
  const secret = env.get('secrets', 'kube-system', TOKEN_PREFIX + id) as Secret | undefined;
  const t = secret?.metadata?.deletionTimestamp === undefined ? readToken(secret) : undefined;
  const isValid =
    t?.token === token && t.expiresAt > env.now && t.usages.includes('authentication');
  if (!isValid || t.groups.some((g) => !g.startsWith('system:bootstrappers:'))) return undefined;
  const groups = ['system:bootstrappers', ...t.groups, GROUPS_ALL];
  return { username: `system:bootstrap:${id}`, groups };
}

/**
 * Returns the user of a ServiceAccount token or a bootstrap token. Returns undefined when the token is invalid or
 * expired, or its bound object is gone.
 * Models: pkg/serviceaccount/jwt.go, claims.go
 */
export function userOfToken(token: string, env: Lookup, audience = ISSUER): UserInfo | undefined {
  const id = TOKEN_PATTERN.exec(token)?.[1];
  if (id !== undefined && audience === ISSUER) return userOfBootstrapToken(token, id, env);
  const claims = readClaims(token, env.host);
  const legacy = claims && legacyBinding(claims);
  if (legacy) {
    const { namespace, secret, account } = legacy;
    const stored = (env.get('secrets', namespace, secret) as Secret | undefined)?.data?.['token'];
    const isValid =
      stored === base64Encode(token) && isThere(env, 'serviceaccounts', namespace, account);
    return isValid && audience === ISSUER ? userOfAccount(namespace, account) : undefined;
  }
  if (!claims?.aud.includes(audience) || claims.exp * SECOND <= env.now) return undefined;
  const { namespace, serviceaccount, pod, secret, node } = claims['kubernetes.io'];
  const uid = env.get('serviceaccounts', namespace, serviceaccount.name)?.metadata?.uid;
  if (uid === undefined || (serviceaccount.uid ?? (pod && uid)) !== uid) return undefined;
  if (!isThere(env, 'pods', namespace, pod)) return undefined;
  if (!isThere(env, 'secrets', namespace, secret)) return undefined;
  if (!pod && !isThere(env, 'nodes', '', node)) return undefined;
  return {
    ...userOfAccount(namespace, { name: serviceaccount.name, uid }),
    extra: {
      ...(claims.jti && { [`${EXTRA}credential-id`]: [`JTI=${claims.jti}`] }),
      ...boundExtra('node', node ?? (pod && nodeOf(env, namespace, pod))),
      ...boundExtra('pod', pod),
    },
  };
}
