import { userOf } from './authenticate.ts';
import { accessOf, authorize, isTrusted, refused } from './authorize.ts';
import { HEALTH_PATHS } from './health.ts';
import { hasStoredRights } from './rbac/addonRights.ts';
import { BOOTSTRAP_POLICY, isBootstrapSubject } from './rbac/bootstrapObjects.ts';
import type { Access } from '../api/rbac/Access.ts';
import { decide } from './rbac/RbacAuthorizer.ts';
import type { ApiRequest, ApiResponse, UserInfo } from '../api/Request.ts';
import type { RequestInfo } from './requestInfo.ts';
import { requestInfo } from './requestInfo.ts';
import { unauthorized } from './status.ts';
import type { Environment } from './Task.ts';
import { LEASE } from '../api/coordination/lease/lease.ts';
import { nodeNameOf } from '../api/helpers/nodeIdentity.ts';

const ACCOUNTS = 'system:serviceaccount:';
const MEMO_MAX = 2000;

/** What an authorizer reads from its server. */
export interface PolicySource {
  /** Whether the watch cache is filled. */
  readonly isReady: () => boolean;
  /** Whether the server has had the time to write the bootstrap policy of a new cluster. */
  readonly hasPolicy: () => boolean;
}

/**
 * Applies a server's settings for clients to a request, and RBAC to those of the scheduler, the
 * controller-manager and its controllers. Their decisions are kept until a role or binding changes.
 */
export class Authorizer {
  readonly #env: Environment;
  readonly #source: PolicySource;
  /** Derived. */
  readonly #allowed = new Map<string, boolean>();
  /** Derived: by Lease and method, the trusted user last allowed. Electors ask every 2 s. */
  #repeated = new WeakMap<RequestInfo, Partial<Record<string, UserInfo>>>();

  constructor(env: Environment, source: PolicySource) {
    this.#env = env;
    this.#source = source;
  }

  /** Must be called when the policy may have changed. */
  forget(): void {
    this.#allowed.clear();
    this.#repeated = new WeakMap();
  }

  /** Returns the rejection of a request's connection, before its token is read. */
  admitClient({ user, headers }: ApiRequest): ApiResponse | undefined {
    const { allowsAnonymous, acceptsCertificates } = this.#env.settings!;
    if (allowsAnonymous && acceptsCertificates) return undefined;
    if (!user || user.username === 'system:anonymous')
      return allowsAnonymous || headers?.['authorization'] ? undefined : unauthorized();
    const hasCertificate =
      !user.username.startsWith(ACCOUNTS) && user.username !== 'system:apiserver';
    return hasCertificate && !acceptsCertificates ? unauthorized() : undefined;
  }

  /** Returns the rejection of a request, or undefined. */
  check(r: ApiRequest, info: RequestInfo): ApiResponse | undefined {
    const env = this.#env;
    const user = userOf(r);
    const isNode = nodeNameOf(user) !== undefined;
    // A real server keeps its roles while etcd is away.
    if (!this.#source.isReady())
      return isNode || HEALTH_PATHS.includes(info.path) ? undefined : authorize(r, info, env);
    if (isNode) return authorize(r, info, env);
    const isRepeated = info.kind === LEASE && info.name !== '' && !r.query;
    if (isRepeated && this.#repeated.get(info)?.[r.method] === user) return undefined;
    const isChecked = isBootstrapSubject(user.username) || hasStoredRights(user, env);
    if (isTrusted(user) && !(isChecked && this.#source.hasPolicy())) return undefined;
    const access = accessOf(r, info);
    if (!this.#allows(user, access)) return refused(user, access, decide(user, access, env).reason);
    if (isRepeated && isTrusted(user))
      this.#repeated.set(info, { ...this.#repeated.get(info), [r.method]: user });
    return undefined;
  }

  /** Returns 200 when an anonymous GET of a path is let through, or else the code of its rejection. */
  probeStatus(path: string): number {
    if (!this.#env.settings!.allowsAnonymous) return 401;
    const isAllowed = (): boolean => {
      const request = { method: 'GET', path: path.split('?')[0]! };
      return !this.check(request, requestInfo(request.path));
    };
    return (this.#source.isReady() ? this.#remembered(path, isAllowed) : isAllowed()) ? 200 : 403;
  }

  #allows(user: UserInfo, access: Access): boolean {
    const env = this.#env;
    const isController = user.username.startsWith(ACCOUNTS) && !hasStoredRights(user, env);
    if (!isTrusted(user) && user.username !== 'system:anonymous')
      return decide(user, access, env).allowed;
    const { verb, group, resource, subresource, namespace, name, path } = access;
    const key = `${user.username} ${user.groups.length} ${verb} ${group} ${resource} ${subresource} ${path}`;
    const everywhere = this.#remembered(key, () => {
      const wide = { ...access, namespace: '', name: '' };
      // Where a controller's request differs from the real one's, its role does not cover it.
      const isUncovered = isController && !decide(user, wide, BOOTSTRAP_POLICY).allowed;
      return isUncovered || decide(user, wide, env).allowed;
    });
    return (
      everywhere ||
      this.#remembered(`${key} ${namespace} ${name}`, () => decide(user, access, env).allowed)
    );
  }

  #remembered(key: string, compute: () => boolean): boolean {
    let allowed = this.#allowed.get(key);
    if (allowed === undefined) {
      if (this.#allowed.size >= MEMO_MAX) this.forget();
      this.#allowed.set(key, (allowed = compute()));
    }
    return allowed;
  }
}
