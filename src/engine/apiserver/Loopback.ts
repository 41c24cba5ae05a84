import type { Lease } from '../api/coordination/lease/fields.ts';
import { renewedLease } from '../api/coordination/lease/renewedLease.ts';
import type { Actor, Part, StopKind } from '../sim/Actor.ts';
import { PMap } from '../sim/PMap.ts';
import { rfc3339Micro } from '../sim/rfc3339.ts';
import { MINUTE, MS, SECOND } from '../sim/time.ts';
import { bootstrapObjects, reconciled } from './rbac/bootstrapObjects.ts';
import type { SimEvent } from '../sim/SimEvent.ts';
import type { Steps, StepsOf, StepTaking } from '../sim/Steps.ts';
import type { ApiReply, ApiRequest, ApiResponse, ApiWatchReply, UserInfo } from '../api/Request.ts';
import type { KubeObject } from '../api/meta/ObjectMeta.ts';
import { requestInfo } from './requestInfo.ts';
import type { WatchCache } from './WatchCache.ts';
import type { HeldWatch } from './HeldWatch.ts';
import { heldWatch, isContinued, openingRequest, watchResponse } from './HeldWatch.ts';
import type { Connection, HttpCall } from './overHttp.ts';
import { apiRequestOf, httpResponseOf } from './overHttp.ts';

/** Namespaces that every cluster has from the start. */
const NAMESPACES = ['kube-system', 'kube-public', 'kube-node-lease', 'default'];

/**
 * System priorities, above the range allowed for users.
 * Models: pkg/apis/scheduling/v1/helpers.go
 */
const PRIORITY_CLASSES = [
  {
    metadata: { name: 'system-node-critical' },
    value: 2_000_001_000,
    description: 'Used for system critical pods that must not be moved from their current node.',
  },
  {
    metadata: { name: 'system-cluster-critical' },
    value: 2_000_000_000,
    description:
      'Used for system critical pods that must run in the cluster, but can be moved to another node if necessary.',
  },
];

const USER: UserInfo = { username: 'system:apiserver', groups: ['system:masters'] };
const PRIORITIES = '/apis/scheduling.k8s.io/v1/priorityclasses';
const LEASES = '/apis/coordination.k8s.io/v1/namespaces/kube-system/leases';
const LEASE_SECONDS = 3600;
const RENEW_US = 10 * SECOND;

/** Delay from one server to the next, so that the first creates the objects, as with kubeadm. */
const STAGGER_US = 20 * MS;

interface Server {
  readonly ready: boolean;
  readonly cache: WatchCache;
}

interface NetworkCall extends HttpCall {
  readonly watch?: HeldWatch;
}

type ResponseStep = StepTaking<{ response: ApiResponse }>;

declare module '../sim/Steps.ts' {
  interface Steps extends StepsOf<'api', Loopback> {}
}

/**
 * An API server's requests to itself: creates the missing namespaces, priorities and roles, and its
 * identity Lease in kube-system. It also passes on the requests that arrive at port 6443.
 * Models: pkg/controlplane/controller/systemnamespaces, pkg/registry/scheduling/rest, apiserver
 * pkg/reconcilers; the hash of the lease's name is ours.
 */
export class Loopback implements Part {
  readonly state = {
    next: 1,
    lease: undefined as Lease | undefined,
    /** Handlers that wait for an answer, by the request's id. */
    waiting: new PMap<number, ResponseStep>(),
    /** Requests that came over the simulated network, by id. */
    fromNetwork: new PMap<number, NetworkCall>(),
    /** True once the bootstrap policy was requested since the start. */
    policy: false,
    policyAt: 0,
  };
  readonly handlers = {
    response: (d: ApiReply, e: SimEvent) => this.#onResponse(d, e),
    https: (call: HttpCall) => this.#https(call),
    watch: (d: ApiWatchReply) => this.#onEvent(d),
    closed: (d: { id: number; reason: string }) => this.#onClosed(d.id, d.reason),
    finished: (connection: Connection) => this.#onFinished(connection),
    leased: (a: { response: ApiResponse }) => this.#leased(a.response),
    renew: () => this.#renew(),
    namespaces: () => this.#namespaces(),
  };
  readonly #actor: Actor;
  readonly #server: Server;

  constructor(actor: Actor, server: Server) {
    this.#actor = actor;
    this.#server = server;
    actor.addPart('api', this);
  }

  /** Name of the identity Lease. */
  get leaseName(): string {
    return `apiserver-${this.#actor.machine}`;
  }

  onStart(): void {
    this.state.lease = undefined;
    this.state.policy = false;
    this.state.waiting.clear();
    const { sim, id } = this.#actor;
    const earlier = sim.actors.slice(0, id).filter((a) => a.parts.has('apiserver')).length;
    this.#actor.after(SECOND + earlier * STAGGER_US, 'api.namespaces', undefined);
    this.#actor.after(2 * SECOND, 'api.renew', undefined);
  }

  /** The kernel closes the connections of a process that ends. */
  onStop(how: StopKind): void {
    const { fromNetwork } = this.state;
    if (how !== 'power')
      for (const call of fromNetwork.values())
        this.#toKernel('sockets.hungUp', call, { reset: false });
    fromNetwork.clear();
  }

  /** Whether requests are served. */
  get ready(): boolean {
    return this.#server.ready;
  }

  /** Is false while the first process of a machine has not yet written the roles of a new cluster. */
  get hasPolicy(): boolean {
    const { incarnation, now } = this.#actor;
    return incarnation > 1 || (this.state.policy && now > this.state.policyAt + SECOND);
  }

  /** Sends a loopback request. The optional handler `then` receives the response. */
  ask(request: ApiRequest, then?: ResponseStep): void {
    const id = this.state.next++;
    if (then !== undefined) this.state.waiting.set(id, then);
    const call = { id, client: this.#actor.id, request: { ...request, user: USER } };
    this.#actor.send(this.#actor, 'apiserver.request', call);
  }

  #https(call: HttpCall): void {
    const given = apiRequestOf(call);
    if ('code' in given) return this.#respond(call, given);
    const { id: client, now } = this.#actor;
    const id = this.state.next++;
    const watch = heldWatch(given, now);
    this.state.fromNetwork.set(id, watch ? { ...call, watch } : call);
    const request = watch ? openingRequest(watch, now) : given;
    const from = call.pod && { pod: call.pod };
    this.#actor.send(this.#actor, 'apiserver.request', { id, client, request, ...from });
  }

  #respond(call: HttpCall, response: ApiResponse): void {
    this.#toKernel('sockets.respond', call, { response: httpResponseOf(response) });
  }

  #toKernel<Name extends 'sockets.respond' | 'sockets.hungUp'>(
    what: Name,
    { watch: _, ...call }: NetworkCall,
    more: Partial<Steps[Name]>,
  ): void {
    const { sim, machine, now } = this.#actor;
    // The call is the whole packet, so it also has the fields that the kernel reads.
    const packet = { ...call, ...more } as unknown as Steps[Name];
    sim.schedule(sim.find(`${machine}/kernel`)!, now, what, packet);
  }

  #endWatch(id: number): void {
    this.#actor.send(this.#actor, 'apiserver.cancel', { id, client: this.#actor.id });
  }

  #onEvent({ id, event, cause, root }: ApiWatchReply): void {
    const call = this.state.fromNetwork.get(id);
    const held = call?.watch;
    if (!held) return;
    // The objects at the start of a watch were written long ago.
    const write = isContinued(held) && root !== 0 && { write: { cause, root } };
    const watch = { ...held, ...write, events: [...held.events, event] };
    this.state.fromNetwork.set(id, { ...call, watch });
    if (held.events.length === 0 && isContinued(held)) this.#endWatch(id);
  }

  #onClosed(id: number, reason: string): void {
    const call = this.state.fromNetwork.get(id);
    if (!call?.watch) return;
    this.state.fromNetwork.delete(id);
    const { sim, now } = this.#actor;
    if (call.watch.write) sim.because(call.watch.write.cause || sim.cause, call.watch.write.root);
    const response = watchResponse(call.watch, reason === 'timeout', now);
    this.#toKernel('sockets.respond', call, { response });
  }

  /** Drops the watch of a client that has closed its connection. */
  #onFinished({ kernel, task }: Connection): void {
    const { fromNetwork } = this.state;
    for (const id of fromNetwork.keys()) {
      const { client, watch } = fromNetwork.get(id)!;
      if (!watch || client.kernel !== kernel || client.task !== task) continue;
      fromNetwork.delete(id);
      this.#endWatch(id);
    }
  }

  #namespaces(): void {
    if (!this.ready) {
      this.#actor.after(SECOND, 'api.namespaces', undefined);
      return;
    }
    for (const name of NAMESPACES) this.#ensure('/api/v1/namespaces', { metadata: { name } });
    if (!this.state.policy) {
      this.state.policy = true;
      this.state.policyAt = this.#actor.now;
      for (const c of PRIORITY_CLASSES) this.#ensure(PRIORITIES, c);
      for (const { path, body } of bootstrapObjects()) this.#ensure(path, body);
    }
    this.#actor.after(MINUTE, 'api.namespaces', undefined);
  }

  /** Creates an object that the watch cache lacks, and completes a role or binding. */
  #ensure(path: string, body: KubeObject): void {
    const { resource, namespace } = requestInfo(path);
    const name = body.metadata!.name!;
    const stored = this.#server.cache.get(resource, namespace, name);
    const whole = stored && reconciled(stored, body);
    if (!stored) this.ask({ method: 'POST', path, body });
    else if (whole) this.ask({ method: 'PUT', path: `${path}/${name}`, body: whole });
  }

  #renew(): void {
    this.#actor.after(RENEW_US, 'api.renew', undefined);
    const renewTime = rfc3339Micro(this.#actor.now);
    const { lease } = this.state;
    const spec = {
      holderIdentity: `${this.leaseName}_${this.#actor.incarnation}`,
      leaseDurationSeconds: LEASE_SECONDS,
      renewTime,
    };
    if (lease) {
      const path = `${LEASES}/${this.leaseName}`;
      const renewed = renewedLease(lease, spec.holderIdentity, LEASE_SECONDS, renewTime);
      const body = renewed ?? { ...lease, spec: { ...lease.spec, ...spec } };
      this.ask({ method: 'PUT', path, body }, 'api.leased');
      return;
    }
    const labels = {
      'apiserver.kubernetes.io/identity': 'kube-apiserver',
      'kubernetes.io/hostname': this.#actor.machine,
    };
    const metadata = { name: this.leaseName, namespace: 'kube-system', labels };
    const body = { metadata, spec: { ...spec, acquireTime: renewTime } };
    this.ask({ method: 'POST', path: LEASES, body }, 'api.leased');
  }

  #onResponse({ id, response }: ApiReply, e: SimEvent): void {
    const call = this.state.fromNetwork.get(id);
    if (call?.watch && response.watch) {
      if (!isContinued(call.watch)) this.#endWatch(id);
      return;
    }
    if (call) {
      this.state.fromNetwork.delete(id);
      return this.#respond(call, response);
    }
    const then = this.state.waiting.get(id);
    if (then === undefined) return;
    this.state.waiting.delete(id);
    this.#actor.call(then, { response }, e);
  }

  #leased({ code, body }: ApiResponse): void {
    if (code === 200 || code === 201) this.state.lease = body as Lease;
    else if (code === 409) {
      this.ask({ method: 'GET', path: `${LEASES}/${this.leaseName}` }, 'api.leased');
    } else this.state.lease = undefined;
  }
}
