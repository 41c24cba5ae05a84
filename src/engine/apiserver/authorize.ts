import { userOf } from './authenticate.ts';
import { flag, param } from './query.ts';
import type { Access } from '../api/rbac/Access.ts';
import { decide } from './rbac/RbacAuthorizer.ts';
import type { ApiRequest, ApiResponse, UserInfo } from '../api/Request.ts';
import type { RequestInfo } from './requestInfo.ts';
import { forbiddenText } from './status.ts';
import type { Environment } from './Task.ts';

/** Returns the verb of a request as authorization names it. */
export function verbOf(r: ApiRequest, info: RequestInfo): string {
  if (!info.isResource) return r.method.toLowerCase();
  const one = info.name !== '';
  switch (r.method) {
    case 'GET':
    case 'HEAD':
      if (info.watch || flag(r, 'watch') === true) return 'watch';
      return one ? 'get' : 'list';
    case 'POST':
      return 'create';
    case 'PUT':
      return 'update';
    case 'PATCH':
      return 'patch';
    case 'DELETE':
      return one ? 'delete' : 'deletecollection';
    default:
      return r.method.toLowerCase();
  }
}

const OWN_ACCOUNTS = 'system:serviceaccount:kube-system:';
const ACCOUNTS = 'system:serviceaccount:';

/**
 * Whether a user skips authorization: administrators and the cluster's own components (their users,
 * and workloads in kube-system), except nodes.
 */
export function isTrusted(user: UserInfo): boolean {
  if (user.groups.includes('system:masters')) return true;
  const { username } = user;
  if (!username.startsWith('system:') || /^system:(?:anonymous$|bootstrap:|node:)/.test(username))
    return false;
  return !username.startsWith(ACCOUNTS) || username.startsWith(OWN_ACCOUNTS);
}

/** Returns the only name that a list or watch selects, or ''. Rules with `resourceNames` apply to it. */
function selectedName(r: ApiRequest): string {
  const selector = r.method === 'GET' ? param(r, 'fieldSelector') : '';
  if (selector.includes('\\')) return '';
  return /(?:^|,)metadata\.name==?([^,=]+)(?:,|$)/.exec(selector)?.[1] ?? '';
}

/** Returns a request's authorization attributes. */
export function accessOf(r: ApiRequest, info: RequestInfo): Access {
  return {
    verb: verbOf(r, info),
    resource: info.resource,
    group: info.group,
    subresource: info.subresource.split('/')[0]!,
    namespace: info.namespace,
    name: info.name || selectedName(r),
    path: info.isResource ? '' : info.path,
    fieldSelector: r.query && param(r, 'fieldSelector'),
  };
}

/** Returns the 403 response for a denied access. */
export function refused(user: UserInfo, access: Access, reason = ''): ApiResponse {
  return { ...forbiddenStatus(user, access, reason), denied: { user, access } };
}

/** Models: apiserver handlers/responsewriters Forbidden */
function forbiddenStatus(user: UserInfo, a: Access, reason: string): ApiResponse {
  const why = reason && `: ${reason}`;
  const who = `User ${JSON.stringify(user.username)} cannot ${a.verb}`;
  if (a.path !== '')
    return forbiddenText(`forbidden: ${who} path ${JSON.stringify(a.path)}${why}`, {});
  const resource = a.subresource ? `${a.resource}/${a.subresource}` : a.resource;
  const what = `${who} resource ${JSON.stringify(resource)} in API group ${JSON.stringify(a.group)}`;
  const scope = a.namespace
    ? ` in the namespace ${JSON.stringify(a.namespace)}`
    : ' at the cluster scope';
  const qualified = a.group === '' ? a.resource : `${a.resource}.${a.group}`;
  const target = a.name ? `${qualified} ${JSON.stringify(a.name)}` : qualified;
  return forbiddenText(`${target} is forbidden: ${what}${scope}${why}`, {
    ...(a.name ? { name: a.name } : {}),
    ...(a.group ? { group: a.group } : {}),
    kind: a.resource,
  });
}

/**
 * Authorizes a request. Returns the rejection, or undefined.
 * Models: apiserver pkg/endpoints/filters/authorization.go
 */
export function authorize(
  r: ApiRequest,
  info: RequestInfo,
  env: Environment,
): ApiResponse | undefined {
  const user = userOf(r);
  if (isTrusted(user)) return undefined;
  const access = accessOf(r, info);
  const { allowed, reason } = decide(user, access, env);
  return allowed ? undefined : refused(user, access, reason);
}
