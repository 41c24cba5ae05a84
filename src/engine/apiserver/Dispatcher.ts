import type { Kind } from '../api/Kind.ts';
import { documentAt, unknownPath } from './discovery/documentAt.ts';
import { otherResource } from './discovery/otherResources.ts';
import { DEFINITIONS } from './custom/definitions.ts';
import type { KubeObject } from '../api/meta/ObjectMeta.ts';
import { MS } from '../sim/time.ts';
import { isEnabled } from './admission/Admission.ts';
import { lacksDefaultAccount } from './admission/serviceAccount.ts';
import type { TokenFile } from './authenticate.ts';
import type { EtcdAnswer, EtcdClient } from './EtcdClient.ts';
import { healthQuestion } from './health.ts';
import type { HealthChecks } from './HealthChecks.ts';
import { openIdDocument } from './discovery/openId.ts';
import type { KubeletClient } from './KubeletClient.ts';
import type { ProxyClient } from './ProxyClient.ts';
import { negotiate } from './negotiate.ts';
import { readListOptions } from './options/listOptions.ts';
import { isDryRun } from './options/writeOptions.ts';
import { isStrategic, patchType } from './body/applyPatch.ts';
import { beginBind } from './procedures/bind.ts';
import { beginCreate } from './procedures/create.ts';
import { beginEvict } from './procedures/evict.ts';
import { beginRemove } from './procedures/remove.ts';
import { beginRemoveCollection, checkRemoveCollection } from './procedures/removeCollection.ts';
import { beginUpdate } from './procedures/update.ts';
import { param } from './query.ts';
import type { Reader } from './Reader.ts';
import type { ApiCall, ApiRequest, ApiResponse } from '../api/Request.ts';
import type { RequestContext } from './RequestContext.ts';
import { contextOf, infoOf } from './RequestContext.ts';
import type { RequestInfo } from './requestInfo.ts';
import type { ObjectList } from './respond/render.ts';
import { checkInclude } from './respond/render.ts';
import { isReview, requestToken, review } from './reviews/review.ts';
import {
  badRequest,
  methodNotAllowed,
  noSuchResource,
  notFound,
  initializing,
  storeError,
  unsupportedMediaType,
  unsupportedPatch,
} from './status.ts';
import { storedObject, prefixOf } from './storage.ts';
import { endpointOf } from './subresources/endpoints.ts';
import { connect } from './subresources/connect.ts';
import { version } from './version.ts';
import type { Environment, Task } from './Task.ts';
import type { Transactor } from './Transactor.ts';
import type { WatchCache } from './WatchCache.ts';
import type { WatchHub } from './WatchHub.ts';
import { componentStatuses } from './componentStatuses.ts';

/** Dependencies of a dispatcher. */
interface Surroundings {
  readonly etcd: EtcdClient;
  readonly env: Environment;
  readonly tokens: TokenFile;
  readonly cache: WatchCache;
  readonly hub: WatchHub;
  readonly reader: Reader;
  readonly transactor: Transactor;
  readonly kubelets: KubeletClient;
  readonly proxies: ProxyClient;
  readonly health: HealthChecks;
  /** Whether a process of this machine runs: `etcd`. */
  readonly isUp: (binary: string) => boolean;
  reply(call: ApiCall, r: ApiResponse): void;
  forwardMetrics(call: ApiCall): ApiResponse | undefined;
  /** Sends a request of the server to itself. */
  loopback(request: ApiRequest): void;
  /** Schedules a call of `again` after `us`. */
  later(us: number, d: Postponed): void;
}

/** Returns a collection's HTTP methods, which depend on whether the path has a namespace. */
function collectionMethods(kind: Kind, info: RequestInfo): readonly string[] {
  if (kind.namespaced && info.namespace === '') return ['GET'];
  const all = ['GET', 'POST', 'DELETE'];
  return kind.kind === 'Namespace' ? ['GET', 'POST'] : all;
}

/** A creation that waits for its namespace, or a Pod's for its ServiceAccount. */
export interface Postponed {
  readonly call: ApiCall;
  readonly looks: number;
  readonly everyUs: number;
}

const ACCOUNT_LOOKS = 10;
const PROVISION_US = 100 * MS;

/**
 * Routes a request by its path and starts it. Responds at once when possible, otherwise after
 * etcd's response.
 * Models: apiserver pkg/endpoints/installer.go
 */
export class Dispatcher {
  readonly #in: Surroundings;

  constructor(surroundings: Surroundings) {
    this.#in = surroundings;
  }

  /** Starts an authorized request. */
  begin(call: ApiCall, ready: boolean): ApiResponse | undefined {
    const { request } = call;
    const info = infoOf(call);
    if (!info.isResource) return this.#nonResource(call);
    if (!ready) return initializing();
    if (info.resource === 'bindings' && info.apiVersion === 'v1') return this.#binding(call, info);
    if (!info.kind) {
      if (info.group.endsWith('metrics.k8s.io')) return this.#in.forwardMetrics(call);
      const known = this.#other(call, info);
      return known ?? (info.served ? noSuchResource() : unknownPath(info.path));
    }
    if (info.name === '' && info.subresource !== '') return badRequest('name must be provided');
    const c = contextOf(call);
    const methods = this.#methods(c);
    if (!methods) return c.kind.custom ? notFound(c.kind, info.name) : noSuchResource();
    if (!methods.includes(request.method)) return methodNotAllowed();
    if (info.subresource.startsWith('proxy')) return this.#serve(c);
    const media = negotiate(request.headers?.['accept']);
    if ('code' in media) return media;
    const refusal = checkInclude(param(request, 'includeObject'), media);
    return refusal ?? this.#serve(c);
  }

  /** Handles resources that are served outside the registry. */
  #other(call: ApiCall, info: RequestInfo): ApiResponse | undefined {
    const o = otherResource(info.apiVersion, info.resource);
    if (!o) return undefined;
    const { request } = call;
    if (o.review && (request.method !== 'POST' || info.name !== '')) return methodNotAllowed();
    if (isReview(o.resource)) return review(request, info, this.#in.tokens, this.#in.env);
    return request.method === 'GET'
      ? componentStatuses(request, info.name, this.#in.isUp)
      : methodNotAllowed();
  }

  #nonResource(call: ApiCall): ApiResponse | undefined {
    const { request } = call;
    const { path, method } = request;
    const question = healthQuestion(request);
    if (question) {
      this.#in.health.begin(call, question);
      return undefined;
    }
    const { cache } = this.#in;
    const r =
      version(path, this.#in.env.settings?.version) ??
      openIdDocument(path, this.#in.env.host) ??
      documentAt(request, cache.list(DEFINITIONS, ''), this.#in.env);
    if (!r) return unknownPath(path);
    return method === 'GET' ? r : methodNotAllowed();
  }

  /** Returns the methods allowed at a path, or undefined when the path is not served. */
  #methods(c: RequestContext): readonly string[] | undefined {
    const { info, kind } = c;
    if (info.name === '') return collectionMethods(kind, info);
    if (kind.namespaced && info.namespace === '') return info.watch ? ['GET'] : undefined;
    return info.watch ? ['GET'] : endpointOf(kind, info.subresource)?.methods;
  }

  #serve(c: RequestContext): ApiResponse | undefined {
    const { info, request } = c;
    if (info.name === '' || info.watch) return this.#collection(c);
    if (endpointOf(c.kind, info.subresource)!.connect) return connect(c, this.#in.env, this.#in);
    switch (request.method) {
      case 'GET':
        return this.#in.reader.get(c);
      case 'POST':
        return this.#post(c);
      case 'DELETE':
        return this.#run(beginRemove(c));
      case 'PATCH':
        if (patchType(request) === undefined) return unsupportedMediaType();
        if (c.kind.custom && isStrategic(request)) return unsupportedPatch();
        return this.#run(beginUpdate(c));
      default:
        return this.#run(beginUpdate(c));
    }
  }

  #post(c: RequestContext): ApiResponse | undefined {
    const e = endpointOf(c.kind, c.info.subresource)!;
    if (e.post === 'bind') return this.#run(beginBind(c, this.#in.env));
    if (e.post === 'evict') return this.#run(beginEvict(c, this.#in.env));
    return requestToken(c, this.#in.env);
  }

  #collection(c: RequestContext): ApiResponse | undefined {
    const { request, kind } = c;
    if (request.method === 'POST') return this.#create(c);
    const o = readListOptions(request, kind, c.info.watch);
    if ('code' in o) return o;
    if (request.method === 'DELETE') {
      return checkRemoveCollection(c) ?? this.#in.reader.list(c, o);
    }
    if (!o.watch) return this.#in.reader.list(c, o);
    const media = negotiate(request.headers?.['accept']);
    return 'code' in media ? media : this.#in.hub.open(c, o, media);
  }

  #run(task: Task | ApiResponse): ApiResponse | undefined {
    if ('code' in task) return task;
    this.#in.transactor.run(task);
    return undefined;
  }

  /** A namespace that is missing in the cache may just have been created. */
  #create(c: RequestContext): ApiResponse | undefined {
    const { kind, info, call } = c;
    if (!kind.namespaced || this.#in.cache.get('namespaces', '', info.namespace)) {
      return this.#admitted(call, this.#in.env);
    }
    const key = prefixOf('namespaces', '') + info.namespace;
    this.#in.etcd.call({ type: 'range', key }, 'apiserver.afterNamespace', call);
    return undefined;
  }

  afterNamespace({ response, data: call }: EtcdAnswer<ApiCall>): void {
    const { env, reply } = this.#in;
    if (response.type !== 'range') {
      reply(call, storeError(response));
      return;
    }
    const kv = response.kvs[0];
    const ns = kv && storedObject(kv);
    if (!ns && isEnabled('NamespaceAutoProvision', env) && !isDryRun(call.request))
      return this.#provision(call);
    const refusal = this.#admitted(call, ns ? withNamespace(env, ns) : env);
    if (refusal) reply(call, refusal);
  }

  /** Creates the missing namespace of a creation. Models: plugin/pkg/admission/namespace/autoprovision */
  #provision(call: ApiCall): void {
    const body = { metadata: { name: infoOf(call).namespace } };
    this.#in.loopback({ method: 'POST', path: '/api/v1/namespaces', body });
    this.#in.later(PROVISION_US, { call, looks: 1, everyUs: PROVISION_US });
  }

  /**
   * Admits a creation. For a Pod in a new namespace it checks up to ten times for the
   * ServiceAccount that a controller creates there.
   * Models: plugin/pkg/admission/serviceaccount getServiceAccount
   */
  #admitted(call: ApiCall, env: Environment, looks = 1, everyUs = 0): ApiResponse | undefined {
    const task = beginCreate(contextOf(call), env);
    if (!('code' in task) || looks === ACCOUNT_LOOKS || !lacksDefaultAccount(task)) {
      return this.#run(task);
    }
    const us = everyUs || 100 * MS + env.prng.int(100) * MS;
    this.#in.later(us, { call, looks: looks + 1, everyUs: us });
    return undefined;
  }

  /** Retries a postponed creation. */
  again({ call, looks, everyUs }: Postponed): void {
    const refusal = this.#admitted(call, this.#in.env, looks, everyUs);
    if (refusal) this.#in.reply(call, refusal);
  }

  /** Sends a finished list to the client, or deletes its items for a DELETE. */
  listed(call: ApiCall, list: ObjectList): void {
    const c = contextOf(call);
    if (call.request.method === 'DELETE') {
      this.#in.transactor.follow(call, beginRemoveCollection(c, list));
    } else this.#in.reply(call, { code: 200, body: list });
  }

  /** Handles the older way to bind: a Binding posted to its namespace. */
  #binding(call: ApiCall, info: RequestInfo): ApiResponse | undefined {
    const { request } = call;
    if (request.method !== 'POST' || info.namespace === '') return methodNotAllowed();
    const body = request.body as KubeObject | string | undefined;
    const given = typeof body === 'string' ? (safeJson(body) as KubeObject) : body;
    const name = given?.metadata?.name ?? '';
    const path = `/api/v1/namespaces/${info.namespace}/pods/${encodeURIComponent(name)}/binding`;
    const redirected = { ...call, request: { ...request, path } };
    return this.#run(beginBind(contextOf(redirected), this.#in.env));
  }
}

/** Returns the environment with a namespace that the cache does not hold. */
function withNamespace(env: Environment, ns: KubeObject): Environment {
  return {
    get now() {
      return env.now;
    },
    prng: env.prng,
    host: env.host,
    witness: env.witness,
    describedImage: env.describedImage,
    webhookProgram: env.webhookProgram,
    settings: env.settings,
    get: (resource, namespace, name) =>
      resource === 'namespaces' && name === ns.metadata?.name
        ? ns
        : env.get(resource, namespace, name),
    list: (resource, namespace) => env.list(resource, namespace),
  };
}

function safeJson(text: string): unknown {
  try {
    return JSON.parse(text) as unknown;
  } catch {
    return undefined;
  }
}
