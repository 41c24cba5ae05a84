import type { KubeObject } from '../api/meta/ObjectMeta.ts';
import type {
  ApiCall,
  ApiReply,
  ApiRequest,
  ApiResponse,
  ApiWatchReply,
  UserInfo,
} from '../api/Request.ts';
import type { Actor, Part } from '../sim/Actor.ts';
import { PMap } from '../sim/PMap.ts';
import type { SimEvent } from '../sim/SimEvent.ts';
import type { Continuation, DataOf, StepsOf } from '../sim/Steps.ts';
import { MS, SECOND } from '../sim/time.ts';
import { DIALLED_HEADER, INSECURE_HEADER, UNVERIFIED } from '../api/certificates/goVerify.ts';
import { WRITE_TIMEOUT_US } from '../api/writeTimeout.ts';
import { API_SERVICE_IP } from '../api/kubeconfig/clusterEndpoint.ts';

/** Timeout of a request. Models: client-go rest.Config Timeout of components */
const TIMEOUT_US = 10 * SECOND;

/** Exec, log and proxy requests have no timeout; the API server detects a missing peer itself. */
const UNLIMITED = /\/(?:exec|attach|portforward|log)$|^\/api\/v1(?:\/[^/]+){4}\/proxy\b/;

/**
 * A write may wait for admission webhooks until the server itself gives up. It still ends after the
 * usual time if the server is silent, and so does the renewal of a Lease.
 */
const WRITE_US = WRITE_TIMEOUT_US + SECOND;

const LEASE = /^\/apis\/coordination\.k8s\.io\//;

interface Waiting {
  readonly then: AnswerStep;
  readonly data: unknown;
  readonly server: number;
  /** Incarnation of the server's process; a connection does not outlive it. */
  readonly incarnation: number;
  /** µs; 0 once a watch is open, Infinity for a command without a time limit. */
  readonly deadline: number;
  /** µs; the later deadline of a write to a server that can be reached. */
  readonly until?: number;
  readonly cause: number;
  readonly root: number;
}

/**
 * Idle time before a watch's connection is pinged, and the timeout of the ping.
 * Models: apimachinery pkg/util/net ReadIdleTimeout, PingTimeout
 */
const KEEP_ALIVE_US = 30 * SECOND;
const PING_US = 15 * SECOND;

/** The argument of a continuation. Code 0 means no response; `body` is then the reason as text. */
export interface Answer<D = undefined> {
  readonly response: ApiResponse;
  readonly data: D;
}

/** The name of a step that takes an `Answer`. */
export type AnswerStep = Continuation<Answer<never>>;

/** The argument of a watch's continuation, for each event and once at its end. */
export type WatchStep<D = unknown> =
  | { readonly step: 'event'; readonly reply: ApiWatchReply; readonly data: D }
  | { readonly step: 'closed'; readonly reason: string; readonly data: D };

/** A client's identity and servers. */
export interface ApiClientOptions {
  readonly user: UserInfo;
  /** `kubelet`, `kube-scheduler` …: the `user-agent`. */
  readonly userAgent: string;
  /** The API servers it may dial, ready ones only. The first dial draws one by seed. */
  readonly servers: () => readonly Actor[];
  /** The host that it dials, or undefined if it accepts any certificate. By default the Service `kubernetes`. */
  readonly host?: () => string | undefined;
  /** Each request opens a connection, as each command of kubectl does. */
  readonly isBrief?: boolean;
  /** Headers for every request. */
  readonly headers?: () => Readonly<Record<string, string>> | undefined;
  /** Sees each response, or its absence, before the step that handles it. */
  readonly onAnswer?: (step: string, response: ApiResponse) => void;
}

/** An API server as a client's handshake sees it. */
interface TlsServer extends Actor {
  handshakeError?(host: string): string | undefined;
}

/** The argument of `request`; `user` is set only to override the process's identity. */
export type ClientRequest = ApiRequest & { readonly timeoutUs?: number };

const JSON_HEADERS: Readonly<Record<string, string>> = { 'content-type': 'application/json' };
const MERGE: Readonly<Record<string, string>> = {
  'content-type': 'application/merge-patch+json',
};
const STRATEGIC: Readonly<Record<string, string>> = {
  'content-type': 'application/strategic-merge-patch+json',
};

declare module '../sim/Steps.ts' {
  interface Steps extends StepsOf<'api', ApiClient> {}
}

/**
 * A process's connection to the API: the part `api`. Requests go to one API server until the
 * connection is lost, then to another. Models: client-go rest, transport
 */
export class ApiClient implements Part {
  readonly state = {
    next: 1,
    waiting: new PMap<number, Waiting>(),
    /** Actor id of the API server it is connected to; -1 for none. */
    server: -1,
    /**
     * Whether the sweeps are scheduled: every second for requests, every 30 seconds for watches.
     */
    sweeping: false,
    watching: false,
  };
  readonly handlers = {
    response: (d: ApiReply, e: SimEvent) => this.#onResponse(d, e),
    watch: (d: ApiWatchReply, e: SimEvent) => this.#onWatch(d, e),
    closed: (d: { id: number; reason: string }, e: SimEvent) => this.#onClosed(d, e),
    refused: (d: Pick<ApiCall, 'id'> & { reason?: string }, e: SimEvent) =>
      this.#lost(d.id, d.reason ?? 'connection refused', e),
    sweep: (_: undefined, e: SimEvent) => this.#onSweep(e),
    keepAlive: (_: undefined, e: SimEvent) => this.#onKeepAlive(e),
    pinged: (_: undefined, e: SimEvent) => this.#onPinged(e),
  };
  readonly #actor: Actor;
  readonly #options: ApiClientOptions;
  /** Derived: how many of `waiting` are open watches. */
  #watches = 0;

  constructor(actor: Actor, options: ApiClientOptions) {
    this.#actor = actor;
    this.#options = options;
    actor.addPart('api', this);
  }

  /** `kubelet`, `kube-scheduler` … */
  get userAgent(): string {
    return this.#options.userAgent;
  }

  get user(): UserInfo {
    return this.#options.user;
  }

  rebuild(): void {
    this.#watches = this.state.waiting.values().filter((w) => w.deadline === 0).length;
  }

  onStart(): void {
    this.state.waiting.clear();
    this.#watches = 0;
    this.state.server = -1;
    this.state.sweeping = false;
    this.state.watching = false;
  }

  /** Sends a request. The actor's handler `then` receives an `Answer`. */
  request<K extends AnswerStep>(r: ClientRequest, then: K, data: DataOf<K>): number {
    const id = this.state.next++;
    const connected = this.#options.isBrief ? -1 : this.state.server;
    const server = this.#dial();
    const reason = server && server.id !== connected ? this.#handshake(server, r) : undefined;
    const { cause, root } = this.#actor.sim;
    const deadline = UNLIMITED.test(r.path)
      ? Infinity
      : this.#actor.now + (r.timeoutUs ?? TIMEOUT_US);
    const { id: at = -1, incarnation = 0 } = server ?? {};
    const lease = LEASE.test(r.path);
    const until = lease || r.method === 'GET' || r.timeoutUs ? 0 : this.#actor.now + WRITE_US;
    const waiting = { then, data, server: at, incarnation, deadline, until, cause, root };
    this.state.waiting.set(id, waiting);
    this.#armSweep();
    if (!server || reason) {
      this.#actor.after(MS, 'api.refused', { id, ...(reason && { reason }) });
      return id;
    }
    const own: ApiRequest =
      r.user || r.headers?.['authorization'] ? r : { ...r, user: this.#options.user };
    const headers = this.#options.headers?.();
    const request = headers ? { ...own, headers: { ...own.headers, ...headers } } : own;
    this.#actor.send(
      server,
      'apiserver.request',
      { id, client: this.#actor.id, request },
      {
        bounce: 'api.refused',
        trace: {
          kind: lease ? 'lease' : 'request',
          verb: r.method,
          object: r.path,
          body: r.body,
        },
      },
    );
    return id;
  }

  get<K extends AnswerStep>(path: string, then: K, data: DataOf<K>): number {
    return this.request({ method: 'GET', path, user: this.#options.user }, then, data);
  }

  /** POST to a collection (or a subresource such as `binding`). */
  create<K extends AnswerStep>(path: string, body: unknown, then: K, data: DataOf<K>): number {
    return this.request(this.#write('POST', path, JSON_HEADERS, body), then, data);
  }

  update<K extends AnswerStep>(path: string, body: KubeObject, then: K, data: DataOf<K>): number {
    return this.request(this.#write('PUT', path, JSON_HEADERS, body), then, data);
  }

  /** Sends a merge patch. */
  patch<K extends AnswerStep>(path: string, body: unknown, then: K, data: DataOf<K>): number {
    return this.request(this.#write('PATCH', path, MERGE, body), then, data);
  }

  /** Sends a strategic merge patch. */
  strategicPatch<K extends AnswerStep>(
    path: string,
    body: unknown,
    then: K,
    data: DataOf<K>,
  ): number {
    return this.request(this.#write('PATCH', path, STRATEGIC, body), then, data);
  }

  delete<K extends AnswerStep>(path: string, options: unknown, then: K, data: DataOf<K>): number {
    return this.request(this.#write('DELETE', path, JSON_HEADERS, options), then, data);
  }

  /** Cancels a request or watch; its handler is not called again. */
  cancel(id: number): void {
    const w = this.state.waiting.get(id);
    if (!w) return;
    this.#forget(id, w);
    const server = this.#actor.sim.actors[w.server];
    if (server) this.#actor.send(server, 'apiserver.cancel', { id, client: this.#actor.id });
  }

  #write(method: string, path: string, headers: typeof MERGE, body: unknown): ClientRequest {
    return { method, path, headers, body, user: this.#options.user };
  }

  /** Returns the current server, or another one when it is not ready, as a load balancer would. */
  #dial(): Actor | undefined {
    const ready = this.#options.servers();
    for (const s of ready) if (s.id === this.state.server) return s;
    const chosen = ready.length > 1 ? ready[this.#actor.prng.int(ready.length)] : ready[0];
    this.state.server = chosen?.id ?? -1;
    return chosen;
  }

  /** Verifies the certificate of a server for a new connection, and returns why that fails. Reduced: it takes no time. */
  #handshake(server: TlsServer, { headers }: ClientRequest): string | undefined {
    const host = this.#options.host ? this.#options.host() : API_SERVICE_IP;
    if (host === undefined || headers?.[INSECURE_HEADER] || !server.up) return undefined;
    const error = server.handshakeError?.(headers?.[DIALLED_HEADER] ?? host);
    if (!error || this.#actor.sim.silent(this.#actor, server)) return undefined;
    this.state.server = -1;
    return UNVERIFIED + error;
  }

  #onResponse(d: ApiReply, e: SimEvent): void {
    const w = this.state.waiting.get(d.id);
    if (!w) return;
    if (d.response.watch) {
      this.state.waiting.set(d.id, { ...w, deadline: 0 });
      if (w.deadline !== 0) this.#watches++;
      this.#armKeepAlive();
    } else this.#forget(d.id, w);
    this.#options.onAnswer?.(w.then, d.response);
    this.#actor.call(w.then, { response: d.response, data: w.data }, e);
  }

  #onWatch(d: ApiWatchReply, e: SimEvent): void {
    const w = this.state.waiting.get(d.id);
    if (w) this.#actor.call(w.then, { step: 'event', reply: d, data: w.data }, e);
  }

  #onClosed(d: { id: number; reason: string }, e: SimEvent): void {
    const w = this.state.waiting.get(d.id);
    if (!w) return;
    this.#forget(d.id, w);
    if (d.reason !== 'timeout') this.state.server = -1;
    this.#actor.call(w.then, { step: 'closed', reason: d.reason, data: w.data }, e);
  }

  /** Handles a lost connection: everything on it fails, and the next request reconnects. */
  #lost(id: number, reason: string, e: SimEvent): void {
    const w = this.state.waiting.get(id);
    if (!w) return;
    if (this.state.server === w.server) this.state.server = -1;
    this.#forget(id, w);
    const response = { code: 0, body: reason };
    this.#options.onAnswer?.(w.then, response);
    if (w.deadline === 0) this.#actor.call(w.then, { step: 'closed', reason, data: w.data }, e);
    else this.#actor.call(w.then, { response, data: w.data }, e);
  }

  #forget(id: number, { deadline }: Waiting): void {
    this.state.waiting.delete(id);
    if (deadline === 0) this.#watches--;
  }

  #armSweep(): void {
    if (this.state.sweeping) return;
    this.state.sweeping = true;
    this.#actor.after(SECOND, 'api.sweep', undefined);
  }

  #armKeepAlive(): void {
    if (this.state.watching) return;
    this.state.watching = true;
    this.#actor.after(KEEP_ALIVE_US, 'api.keepAlive', undefined);
  }

  #onSweep(e: SimEvent): void {
    this.state.sweeping = false;
    if (this.state.waiting.size === this.#watches) return;
    const { now } = this.#actor;
    const late = (w: Waiting): boolean =>
      w.deadline === Infinity
        ? this.#silent(w)
        : w.deadline <= now && ((w.until ?? 0) <= now || this.#silent(w));
    const open = this.#giveUp(e, (w) => w.deadline > 0 && (late(w) || this.#gone(w)));
    if (open.requests) this.#armSweep();
  }

  #onKeepAlive(e: SimEvent): void {
    this.state.watching = false;
    const open = this.#giveUp(e, (w) => w.deadline === 0 && this.#gone(w));
    if (!open.watches || this.state.watching) return;
    this.state.watching = true;
    const unheard = this.state.waiting.values().some((w) => w.deadline === 0 && this.#silent(w));
    if (unheard) this.#actor.after(PING_US, 'api.pinged', undefined);
    else this.#actor.after(KEEP_ALIVE_US, 'api.keepAlive', undefined);
  }

  /** Handles the timeout of a ping. */
  #onPinged(e: SimEvent): void {
    this.state.watching = false;
    const open = this.#giveUp(e, (w) => w.deadline === 0 && (this.#gone(w) || this.#silent(w)));
    if (open.watches) this.#armKeepAlive();
  }

  /** Whether a request's server has stopped or restarted. */
  #gone(w: Waiting): boolean {
    if (w.server < 0) return false;
    const { up, incarnation } = this.#actor.sim.actor(w.server);
    return !up || incarnation !== w.incarnation;
  }

  /** Whether a request's server is unreachable. */
  #silent(w: Waiting): boolean {
    const { sim } = this.#actor;
    return w.server >= 0 && sim.silent(this.#actor, sim.actor(w.server));
  }

  /**
   * Fails overdue requests and all others on an unresponsive connection. Returns whether requests
   * and watches remain.
   */
  #giveUp(e: SimEvent, isDue: (w: Waiting) => boolean): { requests: boolean; watches: boolean } {
    const due: number[] = [];
    const silent = new Set<number>();
    const open = { requests: false, watches: false };
    this.state.waiting.forEach((w, id) => {
      if (isDue(w)) {
        due.push(id);
        if (this.#silent(w)) silent.add(w.server);
      } else if (w.deadline > 0) open.requests = true;
      else open.watches = true;
    });
    if (silent.size > 0) this.#hangUp(silent, due);
    for (const id of due) {
      const w = this.state.waiting.get(id);
      if (!w) continue;
      this.#actor.sim.because(w.cause, w.root);
      this.#lost(id, 'timeout', e);
    }
    return open;
  }

  /** Closes connections and adds their other requests to `due`. */
  #hangUp(servers: ReadonlySet<number>, due: number[]): void {
    const { sim } = this.#actor;
    for (const id of servers) sim.hangUp(this.#actor, sim.actor(id));
    this.state.waiting.forEach((w, id) => {
      if (servers.has(w.server) && !due.includes(id)) due.push(id);
    });
  }
}
