import type { EtcdWatchReply, KeyValue } from '../etcd/EtcdApi.ts';
import type { Actor, Part, StopKind } from '../sim/Actor.ts';
import { PLog } from '../sim/PLog.ts';
import { PMap } from '../sim/PMap.ts';
import type { StepsOf } from '../sim/Steps.ts';
import { SECOND } from '../sim/time.ts';
import type { TraceInfo } from '../sim/Trace.ts';
import type { TokenFile } from './authenticate.ts';
import { authenticate } from './authenticate.ts';
import { Authorizer } from './Authorizer.ts';
import { askedDefinition, DEFINITIONS } from './custom/definitions.ts';
import type { Postponed } from './Dispatcher.ts';
import { Dispatcher } from './Dispatcher.ts';
import type { EtcdAnswer } from './EtcdClient.ts';
import { EtcdClient } from './EtcdClient.ts';
import type { HealthState } from './HealthChecks.ts';
import { HealthChecks, newHealthState } from './HealthChecks.ts';
import { impersonate } from './impersonate.ts';
import { LeaseRenewals } from './LeaseRenewals.ts';
import { KubeletClient } from './KubeletClient.ts';
import { ProxyClient } from './ProxyClient.ts';
import { negotiate, PLAIN } from './negotiate.ts';
import { param } from './query.ts';
import type { Reading, Scan } from './Reader.ts';
import { Reader } from './Reader.ts';
import type { Handling } from './callOf.ts';
import { callOf } from './callOf.ts';
import type { ApiCall, ApiRequest, ApiResponse, MetricsReply } from '../api/Request.ts';
import { infoOf } from './RequestContext.ts';
import type { RequestInfo } from './requestInfo.ts';
import { requestInfo } from './requestInfo.ts';
import { withoutHiddenFields } from './respond/withoutHiddenFields.ts';
import { inVersion } from './respond/inVersion.ts';
import { scaleTable } from './subresources/scale.ts';
import { render } from './respond/render.ts';
import { panicked, unauthorized, warned, warnedFirst } from './status.ts';
import { prefixOf } from './storage.ts';
import type { Environment } from './Task.ts';
import type { Task } from './Task.ts';
import type { Committing, EventLease } from './Transactor.ts';
import { NO_LEASE, Transactor } from './Transactor.ts';
import type { Change, ParsedChange } from './ParsedChange.ts';
import { parseChange } from './ParsedChange.ts';
import { EVERYTHING, WatchCache } from './WatchCache.ts';
import type { Watcher } from './Watcher.ts';
import { WatchHub } from './WatchHub.ts';
import type { Witness } from './Witness.ts';
import type { HostServices } from './HostServices.ts';
import type { WebhookCall } from './webhooks/WebhookCall.ts';
import { SUSPENDED, warningsOf } from './webhooks/WebhookCall.ts';
import { WebhookClient } from './webhooks/WebhookClient.ts';
import { compactByCount, compactTo } from './Compactor.ts';
import { hasSystemObjects, systemObjectWrites } from './systemObjects.ts';
import { forwardMetrics, metricsResponse } from './metrics/metricsApi.ts';
import type { ServerSettings } from './start/ServerSettings.ts';
import { KUBEADM_SETTINGS } from './start/ServerSettings.ts';
import type { Members, StoreState } from './StoreConnection.ts';
import { StoreConnection } from './StoreConnection.ts';
import { ServerCertificates } from './ServerCertificates.ts';
import { ServerEnvironment } from './ServerEnvironment.ts';

/** Processing time of a request before the call to etcd. */
const HANDLING_US = 300;

/** Time that a request waits for the writes of `systemObjects.ts`. */
const SYSTEM_OBJECTS_US = 50_000;

/** Models: storagebackend/factory keepaliveTimeout */
const KEEP_ALIVE_US = 10 * SECOND;

const POLICY = new Set(['roles', 'rolebindings', 'clusterroles', 'clusterrolebindings']);

const DEFINED = prefixOf(DEFINITIONS, '');

/** The state of one API server; all of it is lost at a restart. */
interface ApiServerState extends Record<string, unknown>, HealthState, StoreState {
  settings: ServerSettings;
  ready: boolean;
  revision: number;
  oldest: number;
  readonly cache: PMap<string, KeyValue>;
  readonly history: PLog<Change>;
  leasesOldest: number;
  readonly leaseHistory: PLog<Change>;
  readonly watchers: PMap<number, Watcher>;
  watcherSeq: number;
  eventLease: EventLease;
}

declare module '../sim/Steps.ts' {
  interface Steps extends StepsOf<'apiserver', ApiServer> {}
}

/**
 * kube-apiserver: the only client of etcd. All requests pass the same stages: authentication,
 * authorization, decoding, defaults, admission, validation, storage. Lists and watches are served
 * from a watch cache.
 * Models: staging/src/k8s.io/apiserver pkg/server, pkg/endpoints
 */
export class ApiServer implements Part {
  readonly state: ApiServerState = {
    settings: KUBEADM_SETTINGS,
    storeAt: '',
    dialUntil: 0,
    reportedAt: 0,
    ready: false,
    revision: 0,
    oldest: 0,
    cache: new PMap<string, KeyValue>(),
    history: new PLog<Change>(),
    leasesOldest: 0,
    leaseHistory: new PLog<Change>(),
    watchers: new PMap<number, Watcher>(),
    watcherSeq: 0,
    eventLease: NO_LEASE,
    ...newHealthState(),
  };
  readonly handlers = {
    request: this.#contained((call: ApiCall) => this.#onRequest(call)),
    authorize: this.#contained((call: ApiCall) => this.#authorize(call, infoOf(call))),
    resume: this.#contained((call: ApiCall) => this.#resume(call)),
    compact: () => compactTo(this.#etcd, this.#cache.shorten()),
    cancel: (d: { id: number; client: number }) => this.#hub.cancel(d),
    afterSync: (a: EtcdAnswer<undefined>) => this.#afterSync(a),
    afterWatch: (_: EtcdAnswer<undefined>) => undefined,
    sync: () => this.#sync(),
    checkStore: () => this.#checkStore(),
    expire: (id: number) => this.#hub.expire(id),
    bookmark: () => this.#hub.bookmark(),
    afterGet: this.#stored<Reading>((a) => this.#reader.afterGet(a)),
    afterFresh: this.#stored<Reading>((a) => this.#reader.afterFresh(a)),
    afterExact: this.#stored<Reading & Scan>((a) => this.#reader.afterExact(a)),
    lateRead: this.#contained((d: { readonly call: ApiCall }) => this.#reader.lateRead(d)),
    afterRead: this.#stored<Task>((a) => this.#transactor.afterRead(a)),
    afterGrant: this.#stored<Committing>((a) => this.#transactor.afterGrant(a)),
    afterCommit: this.#stored<Committing>((a) => this.#transactor.afterCommit(a)),
    afterCheck: (a: EtcdAnswer<number>) => this.#health.afterCheck(a),
    lateCheck: (id: number) => this.#health.lateCheck(id),
    afterMetrics: this.#contained((d: MetricsReply) =>
      this.#reply(d.call, metricsResponse(d, this.#env)),
    ),
    again: this.#contained((d: Postponed) => this.#dispatcher.again(d)),
    afterNamespace: this.#stored<ApiCall>((a) => this.#dispatcher.afterNamespace(a)),
  };
  /** Called with the name of each new or changed CustomResourceDefinition. */
  onDefinition: ((name: string) => void) | undefined;
  /** `--service-cluster-ip-range`; kubeadm's default when undefined. */
  serviceCIDR: string | undefined;
  /** Sends a request of the server to itself. */
  loopback: ((request: ApiRequest) => void) | undefined;
  /** Whether the roles of a new cluster were written. */
  hasPolicy = (): boolean => false;
  /** Is set by `kubarium serve`. */
  host: HostServices | undefined;
  witness: Witness | undefined;
  /** Users by bearer token. */
  readonly tokens: TokenFile;
  readonly store: StoreConnection;
  readonly authorizer: Authorizer;
  readonly certificates: ServerCertificates;
  /** These three are set by the machine. */
  describedImage: Environment['describedImage'];
  webhookProgram: Environment['webhookProgram'];
  readonly #actor: Actor;
  readonly #etcd: EtcdClient;
  readonly #env: Environment;
  readonly #cache: WatchCache;
  readonly #hub: WatchHub;
  readonly #reader: Reader;
  readonly #transactor: Transactor;
  readonly #renewals: LeaseRenewals;
  readonly #dispatcher: Dispatcher;
  readonly #health: HealthChecks;
  readonly #webhooks: WebhookClient;

  constructor(actor: Actor, members: Members, tokens: TokenFile = {}) {
    this.#actor = actor;
    this.tokens = tokens;
    this.state.storeAt = actor.machine;
    this.certificates = new ServerCertificates(actor);
    this.store = new StoreConnection(actor, this.state, members, this.certificates);
    this.#cache = new WatchCache(this.state);
    const cache = this.#cache;
    const etcd = new EtcdClient(
      actor,
      () => this.store.member,
      (d) => this.#onEvents(d),
      () => this.#onStoreLost(),
    );
    this.#etcd = actor.addPart('etcdClient', etcd);
    const reply = (call: ApiCall, r: ApiResponse): void => this.#reply(call, r);
    this.#hub = new WatchHub({ actor, cache, state: this.state, reply });
    const env = new ServerEnvironment(actor, cache, this);
    this.#env = env;
    this.authorizer = new Authorizer(env, {
      isReady: () => this.state.ready,
      hasPolicy: () => this.hasPolicy(),
    });
    const cached = (key: string): KeyValue | undefined => cache.record(key);
    const transactor = new Transactor({ etcd, env, cached, reply, state: this.state });
    this.#transactor = transactor;
    this.#renewals = new LeaseRenewals(cache, env, transactor);
    this.#reader = new Reader({
      actor,
      etcd,
      cache,
      env,
      reply,
      listed: (call, list) => this.#dispatcher.listed(call, list),
    });
    const pass = (call: ApiCall, r: ApiResponse): void => this.#contain(call, () => reply(call, r));
    const kubelets = new KubeletClient(actor, pass, () => this.certificates.errorOf('kubelets'));
    const health = new HealthChecks({ actor, etcd, state: this.state, reply });
    this.#health = health;
    const later = (us: number, d: Postponed): void => actor.after(us, 'apiserver.again', d);
    const parts = {
      etcd,
      env,
      tokens,
      cache,
      hub: this.#hub,
      reader: this.#reader,
      transactor,
      kubelets,
      proxies: new ProxyClient(actor, pass),
      health,
      reply,
      later,
      loopback: (request: ApiRequest) => this.loopback?.(request),
      forwardMetrics: (call: ApiCall) => forwardMetrics(actor, call, env),
      isUp: (binary: string) => actor.sim.find(`${actor.machine}/${binary}`)?.up === true,
    };
    this.#dispatcher = new Dispatcher(parts);
    this.#webhooks = new WebhookClient(actor, env, pass);
  }

  /** Whether the watch cache is filled. */
  get ready(): boolean {
    return this.#actor.up && this.state.ready;
  }

  /** All objects, as received from etcd's watch. */
  get cache(): WatchCache {
    return this.#cache;
  }

  /** The environment for admission and authentication. */
  get env(): Environment {
    return this.#env;
  }

  onStart(): void {
    this.#health.begun();
    this.store.onStart();
    this.#forget();
    this.#sync();
    this.#hub.start();
    if (this.state.settings.etcdServers.join() !== KUBEADM_SETTINGS.etcdServers.join())
      this.#checkStore();
  }

  onStop(how: StopKind): void {
    if (how !== 'power') this.#hub.closeAll('connection reset by peer');
  }

  rebuild(): void {
    this.#hub.rebuild();
    this.authorizer.forget();
  }

  #forget(): void {
    this.state.ready = false;
    this.state.eventLease = NO_LEASE;
    this.#cache.clear();
    this.#hub.clear();
    this.authorizer.forget();
  }

  /** A member on another machine can go silent without closing the connection. */
  #checkStore(): void {
    this.#actor.after(KEEP_ALIVE_US, 'apiserver.checkStore', undefined);
    if (this.store.isLost) this.#onStoreLost();
  }

  #sync(): void {
    if (this.state.ready) return;
    this.store.dial();
    this.#etcd.call({ type: 'range', ...EVERYTHING }, 'apiserver.afterSync', undefined);
  }

  /** Fills the cache, then starts a watch from the next revision to keep it current. */
  #afterSync({ response }: EtcdAnswer<undefined>): void {
    if (response.type !== 'range') {
      this.#actor.after(SECOND, 'apiserver.sync', undefined);
      return;
    }
    this.#cache.fill(response.kvs, response.revision);
    this.#cache.each(DEFINED, (kv) => this.#definitionChanged(kv.key));
    this.state.ready = true;
    this.state.synced = true;
    const from = response.revision + 1;
    this.#etcd.call({ type: 'watch', ...EVERYTHING, from }, 'apiserver.afterWatch', undefined);
  }

  /** Drops the cache when the etcd member is lost. Clients must list again. */
  #onStoreLost(): void {
    this.#hub.closeAll('etcd connection lost');
    this.#forget();
    this.#actor.after(SECOND, 'apiserver.sync', undefined);
  }

  #onEvents(d: EtcdWatchReply): void {
    // The member may still serve the watch of an earlier connection.
    if (d.revision <= this.state.revision) return;
    for (const change of d.events) {
      const parsed = parseChange(change);
      this.#cache.apply(parsed);
      this.#deliver(parsed);
      if (this.host) compactByCount(this.#etcd, change.kv.modRevision);
      if (POLICY.has(parsed.resource)) this.authorizer.forget();
      if (parsed.resource === DEFINITIONS) this.#definitionChanged(change.kv.key);
    }
    this.#cache.advance(d.revision);
    if (d.dropped) this.#cache.dropUntil(d.dropped);
  }

  /** Delivers a change. An exception closes the affected watches, which clients then resume. */
  #deliver(parsed: ParsedChange): void {
    try {
      this.#hub.onChange(parsed);
    } catch (error) {
      this.#actor.sim.survive(error);
      this.#hub.endAt(parsed.change.kv.key);
    }
  }

  /** Wraps a request's step in `#contain`. */
  #contained<D extends Handling>(step: (d: D) => void): (d: D) => void {
    return (d) => this.#contain(callOf(d), () => step(d));
  }

  /** Wraps a step that continues a request after etcd's response in `#contain`. */
  #stored<D extends Handling>(step: (a: EtcdAnswer<D>) => void): (a: EtcdAnswer<D>) => void {
    return (a) => this.#contain(callOf(a.data), () => step(a));
  }

  /**
   * Runs a step of a request. On an exception it responds with 500 and closes a watch that the
   * request has already opened.
   * Models: apiserver pkg/server/filters/wrap.go WithPanicRecovery
   */
  #contain(call: ApiCall, step: () => void): void {
    this.#actor.sim.contain(step, (error) => {
      this.#hub.cancel({ id: call.id, client: call.client });
      this.#send(call, panicked(error));
    });
  }

  #definitionChanged(key: string): void {
    this.onDefinition?.(key.slice(DEFINED.length));
  }

  #onRequest(given: ApiCall): void {
    const info = requestInfo(given.request.path);
    const known =
      (this.certificates.refuses(given.request) ? unauthorized() : undefined) ??
      this.authorizer.admitClient(given.request) ??
      authenticate(given.request, this.tokens, this.#env);
    const request = 'code' in known ? known : impersonate(known, info, this.#env);
    if ('code' in request) {
      this.#reply(given, request);
      return;
    }
    const definition = askedDefinition(info, this.#env);
    const asked = request === given.request ? given : { ...given, request };
    const call = definition ? { ...asked, definition } : asked;
    if (hasSystemObjects(info) && this.#writesSystemObjects(call)) {
      this.#actor.after(SYSTEM_OBJECTS_US, 'apiserver.authorize', call);
    } else this.#authorize(call, info);
  }

  #authorize(call: ApiCall, info: RequestInfo): void {
    const refusal = this.authorizer.check(call.request, info);
    if (refusal) this.#send(call, this.#rendered(call, refusal, false));
    else if (!this.#renewals.commit(call, info)) this.#dispatch(call);
  }

  /** Starts the writes that a call's resource needs first, outside of the call's chain. */
  #writesSystemObjects(call: ApiCall): boolean {
    const { sim, machine } = this.#actor;
    if (!this.state.ready || sim.actor(call.client).machine === machine) return false;
    const writes = systemObjectWrites(call.request, infoOf(call), this.#env);
    const { cause, root } = sim;
    sim.because(0, 0);
    for (const request of writes) this.loopback?.(request);
    sim.because(cause, root);
    return writes.length > 0;
  }

  #dispatch(call: ApiCall): void {
    if (!call.admission) this.witness?.(call, { step: 'authorized' });
    const response = this.#dispatcher.begin(call, this.state.ready);
    if (response) this.#reply(call, response);
  }

  #resume(answered: ApiCall): void {
    const call = this.#webhooks.gather(answered);
    if (call) this.#dispatch(call);
  }

  #reply(call: ApiCall, given: ApiResponse): void {
    if (given.code === SUSPENDED) return this.#webhooks.send(call, given.body as WebhookCall[]);
    const response = call.admission ? warned(given, warningsOf(call)) : given;
    return this.#send(call, this.#rendered(call, response));
  }

  #send(call: ApiCall, response: ApiResponse): void {
    this.witness?.(call, { step: 'answered', response });
    const r = call.request;
    const trace: TraceInfo = {
      kind: requestInfo(r.path).group === 'coordination.k8s.io' ? 'lease' : 'response',
      verb: r.method,
      object: r.path,
      num: response.code,
      // The later pages of one long list would keep tens of megabytes in the trace.
      body: r.query?.['continue'] ? undefined : response.body,
      pod: response.watch ? undefined : call.pod,
      ...(response.code >= 400 && r.method === 'POST' && { sent: r.body }),
    };
    const client = this.#actor.sim.actor(call.client);
    const data = { id: call.id, response };
    this.#actor.send(client, 'api.response', data, { trace, delayUs: HANDLING_US });
  }

  /** Renders the response in the format that the client accepts. Only an authorized request learns of a deprecation. */
  #rendered(call: ApiCall, given: ApiResponse, isAuthorized = true): ApiResponse {
    const { request } = call;
    const accept = request.headers?.['accept'];
    const { kind, alternative, subresource } = infoOf(call);
    const own = alternative ? inVersion(given, alternative) : withoutHiddenFields(given, kind);
    const { deprecation } = (alternative?.custom ? alternative : kind) ?? {};
    const r = deprecation === undefined || !isAuthorized ? own : warnedFirst(own, deprecation);
    if (request.method === 'HEAD') return { ...r, body: undefined };
    if (accept === undefined || typeof r.body === 'string') return r;
    const media = negotiate(accept);
    const include = param(request, 'includeObject');
    const shown = kind && subresource === 'scale' ? { ...kind, table: scaleTable(kind) } : kind;
    return render(r, shown, {
      media: 'code' in media ? PLAIN : media,
      include,
      now: this.#actor.now,
    });
  }
}
