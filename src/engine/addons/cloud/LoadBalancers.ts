import type { Service } from '../../api/core/service/fields.ts';
import type { Answer, ApiClient } from '../../client/ApiClient.ts';
import type { EventRecorder, Report } from '../../client/EventRecorder.ts';
import { keyOfObject } from '../../client/Informer.ts';
import { WorkQueue } from '../../client/WorkQueue.ts';
import type { Tuple } from '../../network/kernel/Conntrack.ts';
import type { Actor, Part } from '../../sim/Actor.ts';
import { PMap } from '../../sim/PMap.ts';
import type { Continuation, StepsOf } from '../../sim/Steps.ts';
import { SECOND } from '../../sim/time.ts';
import type { RouteSources } from './balancerRoutes.ts';
import { backendOf, BY_EXTERNAL_IP } from './balancerRoutes.ts';
import { balancerSpec, FINALIZER, isHeld, wantsBalancer } from './serviceFacts.ts';

/** The lab's address pool: a range reserved for documentation. */
const POOL = '203.0.113.';
const FIRST = 10;
const LAST = 250;

/** Time to create or delete a balancer; an assumption, not a Kubernetes value. */
const BUILD_US = SECOND;

declare module '../../sim/Steps.ts' {
  interface Steps extends StepsOf<'balancers', LoadBalancers> {}
}

/**
 * Implements Services of type LoadBalancer: assigns each an address from the lab's pool and routes
 * outside traffic to the nodes. `externalIPs` are routed to the nodes too.
 * Models: cloud-provider controllers/service
 */
export class LoadBalancers implements Part {
  readonly state = {
    /** The Service (`namespace/name`) that has an address of the pool. */
    owners: new PMap<string, string>(),
  };
  readonly handlers = {
    sync: ({ key }: { key: string }) => this.#sync(key),
    held: (a: Answer<string>) => this.#held(a),
    build: (key: string) => this.#build(key),
    told: (a: Answer<string>) => this.#statusWritten(a),
    takeDown: (key: string) => this.#takeDown(key),
    released: (a: Answer<string>) => this.#released(a),
    cleared: (a: Answer<string>) =>
      this.#end(a.data, 'DeletedLoadBalancer', 'Deleted load balancer'),
  };
  readonly #actor: Actor;
  readonly #api: ApiClient;
  readonly #events: EventRecorder;
  readonly #from: RouteSources;
  readonly #queue: WorkQueue;

  constructor(actor: Actor, api: ApiClient, events: EventRecorder, from: RouteSources) {
    this.#actor = actor;
    this.#api = api;
    this.#events = events;
    this.#from = from;
    actor.addPart('balancers', this);
    const pace = { workers: 1, baseDelayUs: 5 * SECOND, maxDelayUs: 300 * SECOND };
    this.#queue = new WorkQueue(actor, 'queue', { then: 'balancers.sync', ...pace });
    from.services.onEvent({
      add: (s) => this.#seen(s),
      update: (old, s) => {
        if (balancerSpec(old) !== balancerSpec(s) || s.metadata?.deletionTimestamp) this.#seen(s);
      },
      delete: (s) => this.#release(keyOfObject(s)),
    });
  }

  /** Returns the node that gets a packet from outside; undefined for an unassigned address. */
  machineFor(p: Tuple): string | undefined {
    const key = this.state.owners.get(p.dst);
    const [external] = this.#from.services.byIndex(BY_EXTERNAL_IP, p.dst);
    const service = key === undefined ? external : this.#from.services.get(key);
    return service && backendOf(service, p, this.#from);
  }

  #seen(s: Service): void {
    if (!wantsBalancer(s) && !isHeld(s) && (s.spec?.externalIPs ?? []).length === 0) return;
    this.#from.nodes.start();
    this.#from.slices.start();
    if (wantsBalancer(s) || isHeld(s)) this.#queue.add(keyOfObject(s));
  }

  #sync(key: string): void {
    const s = this.#from.services.get(key);
    if (s && wantsBalancer(s)) this.#ensure(key, s);
    else if (s && isHeld(s)) {
      this.#recordEvent(s, 'Normal', 'DeletingLoadBalancer', 'Deleting load balancer');
      this.#actor.after(BUILD_US, 'balancers.takeDown', key);
    } else this.#queue.done(key);
  }

  /** Adds the finalizer before creating the balancer, so that none can leak. */
  #ensure(key: string, s: Service): void {
    this.#recordEvent(s, 'Normal', 'EnsuringLoadBalancer', 'Ensuring load balancer');
    if (isHeld(s)) this.#actor.after(BUILD_US, 'balancers.build', key);
    else this.#finalizers(s, [...(s.metadata?.finalizers ?? []), FINALIZER], 'balancers.held', key);
  }

  #finalizers(
    s: Service,
    finalizers: readonly string[],
    then: Continuation<Answer<string>>,
    key: string,
  ): void {
    const { resourceVersion } = s.metadata ?? {};
    this.#api.patch(pathOf(key), { metadata: { finalizers, resourceVersion } }, then, key);
  }

  #held({ response, data: key }: Answer<string>): void {
    if (response.code === 200) this.#actor.after(BUILD_US, 'balancers.build', key);
    else this.#retry(key);
  }

  #build(key: string): void {
    const s = this.#from.services.get(key);
    if (!s || !wantsBalancer(s)) return this.#retry(key);
    const ip = this.#addressFor(key, s.spec?.loadBalancerIP ?? '');
    if (ip === undefined) {
      const why = 'failed to ensure load balancer: no free address in the pool of the lab';
      this.#recordEvent(
        s,
        'Warning',
        'SyncLoadBalancerFailed',
        `Error syncing load balancer: ${why}`,
      );
      return this.#retry(key);
    }
    const status = { loadBalancer: { ingress: [{ ip, ipMode: 'VIP' }] } };
    this.#api.patch(`${pathOf(key)}/status`, { status }, 'balancers.told', key);
    return undefined;
  }

  /** Returns a Service's current address, its requested one, or the first free one. */
  #addressFor(key: string, wanted: string): string | undefined {
    const { owners } = this.state;
    const own = this.#addressOf(key);
    if (own !== undefined && (wanted === '' || wanted === own)) return own;
    if (own !== undefined) owners.delete(own);
    for (let n = FIRST; n <= LAST; n++) {
      const ip = `${POOL}${n}`;
      if (owners.has(ip) || (wanted !== '' && wanted !== ip)) continue;
      owners.set(ip, key);
      return ip;
    }
    return undefined;
  }

  #addressOf(key: string): string | undefined {
    return this.state.owners.keys().find((ip) => this.state.owners.get(ip) === key);
  }

  #statusWritten({ response, data: key }: Answer<string>): void {
    if (response.code === 200) this.#end(key, 'EnsuredLoadBalancer', 'Ensured load balancer');
    else this.#retry(key);
  }

  #takeDown(key: string): void {
    this.#release(key);
    const s = this.#from.services.get(key);
    if (!s) return this.#queue.done(key);
    const rest = (s.metadata?.finalizers ?? []).filter((f) => f !== FINALIZER);
    return this.#finalizers(s, rest, 'balancers.released', key);
  }

  /** A Service that changed to another type loses its address. */
  #released({ response, data: key }: Answer<string>): void {
    const s = this.#from.services.get(key);
    if (response.code !== 200 && response.code !== 404) this.#retry(key);
    else if (s && s.metadata?.deletionTimestamp === undefined) {
      const status = { loadBalancer: { ingress: null } };
      this.#api.patch(`${pathOf(key)}/status`, { status }, 'balancers.cleared', key);
    } else this.#end(key, 'DeletedLoadBalancer', 'Deleted load balancer');
  }

  #end(key: string, reason: string, message: string): void {
    const s = this.#from.services.get(key);
    if (s) this.#recordEvent(s, 'Normal', reason, message);
    this.#queue.forget(key);
    this.#queue.done(key);
  }

  #retry(key: string): void {
    this.#queue.addRateLimited(key);
    this.#queue.done(key);
  }

  #release(key: string): void {
    const ip = this.#addressOf(key);
    if (ip !== undefined) this.state.owners.delete(ip);
  }

  #recordEvent(s: Service, type: Report['type'], reason: string, message: string): void {
    const { name = '', namespace = '', uid = '', resourceVersion = '' } = s.metadata ?? {};
    const about = { kind: 'Service', apiVersion: 'v1', namespace, name, uid, resourceVersion };
    this.#events.record({ about, type, reason, message });
  }
}

function pathOf(key: string): string {
  const [namespace, name] = key.split('/');
  return `/api/v1/namespaces/${namespace}/services/${name}`;
}
