import type { Gateway, HTTPRoute } from '../../../api/gateway/fields.ts';
import { GATEWAY_CONTROLLER } from '../../../api/gateway/fields.ts';
import type { KubeObject } from '../../../api/meta/ObjectMeta.ts';
import { semanticEqual } from '../../../api/meta/semanticEqual.ts';
import type { Answer, ApiClient } from '../../../client/ApiClient.ts';
import { keyOfObject } from '../../../client/Informer.ts';
import { WorkQueue } from '../../../client/WorkQueue.ts';
import type { Actor, Part } from '../../../sim/Actor.ts';
import { PMap } from '../../../sim/PMap.ts';
import type { StepsOf } from '../../../sim/Steps.ts';
import { MS, SECOND } from '../../../sim/time.ts';
import { upstreamsOf } from '../../ingress/upstreams.ts';
import type { OwnContainer } from '../../../startup/OwnContainer.ts';
import type { Attachment } from '../rules/attachments.ts';
import { attachmentsOf } from '../rules/attachments.ts';
import type { CheckedGateway } from '../rules/checkGateway.ts';
import { checkGateway, isServed } from '../rules/checkGateway.ts';
import { compileRules, unresolvedIn } from '../rules/compileRules.ts';
import { gatewayEntry, routeEntries, serviceKey } from '../rules/ProxyConfig.ts';
import { ConfigServer } from './ConfigServer.ts';
import type { Reconciled } from './GatewayCaches.ts';
import { GATEWAY_API, GatewayCaches } from './GatewayCaches.ts';
import type { Write } from './provisioning.ts';
import { nextWrite, provisioned } from './provisioning.ts';
import { classStatus, gatewayStatus, routeParents } from './statuses.ts';

/** A write under way: the key of the queue, and whether it is that of a Deployment or Service. */
interface Writing {
  readonly key: string;
  readonly provisions: boolean;
}

const PLURALS: Readonly<Record<string, string>> = {
  GatewayClass: 'gatewayclasses',
  Gateway: 'gateways',
  HTTPRoute: 'httproutes',
};

/** Time for kube-proxy, which syncs at most once a second, to learn of an address and a Pod. */
const SETTLE_US = 1200 * MS;
const SETTLING = { reason: 'Pending', message: 'The nodes are learning of its address and Pod' };

const JSON_TYPE = { 'content-type': 'application/json' };

function statusWrite(o: KubeObject & { status?: object }, status?: object): Write | undefined {
  if (semanticEqual(o.status, status)) return undefined;
  const { namespace, name } = o.metadata ?? {};
  const path = `${GATEWAY_API}${namespace ? `/namespaces/${namespace}` : ''}/${PLURALS[o.kind!]}/${name}/status`;
  return { method: 'PUT', path, body: { ...o, status } as KubeObject };
}

declare module '../../../sim/Steps.ts' {
  interface Steps extends StepsOf<'gateway', GatewayController> {}
}

/**
 * Reconciles classes, Gateways and routes one by one: publishes the object's part of the proxies'
 * configuration, writes its status, and keeps a Deployment and a Service for each Gateway.
 */
export class GatewayController implements Part {
  readonly state = {
    /** The listeners to which each route is attached, as `GATEWAY LISTENER`. */
    attachments: new PMap<string, readonly string[]>(),
    /** The number of routes on each of them. */
    attached: new PMap<string, number>(),
    /** Why the Deployment or Service of a Gateway could not be written, by the key of the queue. */
    refusals: new PMap<string, string>(),
    /** When each Gateway that has an address and a Pod counts as programmed. */
    settledAt: new PMap<string, number>(),
  };
  readonly handlers = {
    sync: ({ key }: { key: string }) => this.#sync(key),
    written: (a: Answer<Writing>) => this.#written(a),
  };
  readonly #actor: Actor;
  readonly #api: ApiClient;
  readonly #container: OwnContainer;
  readonly #caches: GatewayCaches;
  readonly #config: ConfigServer;
  readonly #queue: WorkQueue;

  constructor(actor: Actor, api: ApiClient, container: OwnContainer) {
    this.#actor = actor;
    this.#api = api;
    this.#container = container;
    actor.addPart('gateway', this);
    this.#caches = new GatewayCaches(actor, api);
    this.#config = new ConfigServer(actor);
    const pace = { workers: 4, baseDelayUs: 20 * MS, maxDelayUs: 30 * SECOND };
    this.#queue = new WorkQueue(actor, 'queue', { then: 'gateway.sync', ...pace });
    this.#caches.onChange((kind, key) => this.#enqueue(kind, key));
    this.#caches.onSynced(() => this.#begin());
  }

  onStart(): void {
    for (const map of Object.values(this.state)) map.clear();
  }

  #enqueue(kind: Reconciled, key: string): void {
    const isUsed = kind !== 'Service' || this.#config.has(`Service ${key}`);
    if (this.#config.isOpen && isUsed) this.#queue.add(`${kind} ${key}`);
  }

  /** Builds the whole configuration before a proxy gets any of it. */
  #begin(): void {
    const { classes, gateways, routes } = this.#caches;
    for (const gateway of gateways.list()) this.#configureGateway(keyOfObject(gateway));
    for (const route of routes.list()) this.#syncRoute(keyOfObject(route));
    this.#config.open();
    this.#container.log('caches are synced; serving the configuration to the proxies');
    for (const o of [...classes.list(), ...gateways.list(), ...routes.list()])
      this.#enqueue(o.kind as Reconciled, keyOfObject(o));
  }

  #sync(key: string): void {
    const [kind, name] = key.split(' ') as [Reconciled, string];
    if (kind === 'Service') this.#publishEndpoints(name);
    const write = this.#reconcile(kind, name);
    if (!write) {
      this.#queue.forget(key);
      return this.#queue.done(key);
    }
    const writing = { key, provisions: !write.path.startsWith(GATEWAY_API) };
    this.#api.request({ ...write, headers: JSON_TYPE }, 'gateway.written', writing);
    return undefined;
  }

  /** Returns the next write for an object. The event of that write queues the object again. */
  #reconcile(kind: Reconciled, key: string): Write | undefined {
    if (kind === 'HTTPRoute') return this.#syncRoute(key);
    if (kind === 'Gateway') return this.#syncGateway(key);
    const own = kind === 'GatewayClass' ? this.#caches.gatewayClass(key) : undefined;
    if (own?.spec.controllerName !== GATEWAY_CONTROLLER) return undefined;
    return statusWrite(own, classStatus(own, this.#actor.now));
  }

  #written({ response: { code, body }, data: { key, provisions } }: Answer<Writing>): void {
    const { refusals } = this.state;
    if (code >= 200 && code < 300) {
      if (provisions) {
        refusals.delete(key);
        // No event names the Gateway when an object of its former class is deleted.
        this.#queue.addRateLimited(key);
      }
    } else {
      const message = (body as { readonly message?: string } | undefined)?.message ?? String(body);
      // The first conflicts come from a cache that is behind.
      const counts = (code !== 409 && code !== 404) || this.#queue.failures(key) > 5;
      if (counts) this.#container.log(`cannot reconcile ${key}: ${message}`);
      if (counts && provisions && code > 0) refusals.set(key, message);
      this.#queue.addRateLimited(key);
    }
    this.#queue.done(key);
  }

  #configureGateway(key: string): CheckedGateway | undefined {
    const gateway = this.#caches.gateway(key);
    const isOwn = gateway && isServed(gateway, this.#caches);
    const checked = isOwn ? checkGateway(gateway, this.#caches) : undefined;
    const entries = checked && !checked.accepted ? [gatewayEntry(key, checked)] : [];
    this.#config.publish(`Gateway ${key}`, entries);
    return checked;
  }

  #syncGateway(key: string): Write | undefined {
    const checked = this.#configureGateway(key);
    const gateway = this.#caches.gateway(key);
    const write =
      gateway && nextWrite(gateway, checked?.accepted ? undefined : checked, this.#caches);
    if (!checked) this.state.settledAt.delete(key);
    if (!write) this.state.refusals.delete(`Gateway ${key}`);
    return (gateway && checked && this.#gatewayStatus(gateway, checked)) ?? write;
  }

  #gatewayStatus(gateway: Gateway, checked: CheckedGateway): Write | undefined {
    const { attached, refusals } = this.state;
    const key = keyOfObject(gateway);
    const { address, unready } = provisioned(gateway, this.#caches, refusals.get(`Gateway ${key}`));
    const facts = {
      address,
      unready: this.#isSettling(gateway, unready === undefined) ? SETTLING : unready,
      attachedRoutes: (listener: string) => attached.get(`${key} ${listener}`) ?? 0,
    };
    return statusWrite(gateway, gatewayStatus(gateway, checked, facts, this.#actor.now));
  }

  /** Returns whether a Gateway has just become ready, and queues it for the end of that time. */
  #isSettling(gateway: Gateway, isReady: boolean): boolean {
    const { settledAt } = this.state;
    const key = keyOfObject(gateway);
    const programmed = gateway.status?.conditions?.find((c) => c.type === 'Programmed');
    if (!isReady || programmed?.status === 'True') {
      settledAt.delete(key);
      return false;
    }
    if (!settledAt.has(key)) settledAt.set(key, this.#actor.now + SETTLE_US);
    const rest = settledAt.get(key)! - this.#actor.now;
    if (rest > 0) this.#queue.addAfter(`Gateway ${key}`, rest);
    return rest > 0;
  }

  #syncRoute(key: string): Write | undefined {
    const route: HTTPRoute | undefined = this.#caches.routes.get(key);
    const attachments = route ? attachmentsOf(route, this.#caches) : [];
    const rules = route && attachments.length > 0 ? compileRules(route, this.#caches) : [];
    for (const { service, failure } of rules.flatMap((rule) => rule.backends))
      if (!failure && !this.#config.has(`Service ${service}`)) this.#publishEndpoints(service);
    this.#config.publish(`HTTPRoute ${key}`, route ? routeEntries(route, attachments, rules) : []);
    this.#count(key, attachments);
    if (!route) return undefined;
    const parents = routeParents(route, attachments, unresolvedIn(rules), this.#actor.now);
    return !route.status && parents.length === 0 ? undefined : statusWrite(route, { parents });
  }

  /** Updates the numbers of attached routes, and queues the Gateways whose numbers change. */
  #count(route: string, all: readonly Attachment[]): void {
    const { attachments, attached } = this.state;
    const before = attachments.get(route) ?? [];
    const now = [...new Set(all.flatMap((a) => a.listeners.map((l) => `${a.gateway} ${l.name}`)))];
    for (const listener of new Set([...before, ...now])) {
      const change = Number(now.includes(listener)) - Number(before.includes(listener));
      if (change === 0) continue;
      const count = (attached.get(listener) ?? 0) + change;
      if (count === 0) attached.delete(listener);
      else attached.set(listener, count);
      this.#enqueue('Gateway', listener.split(' ')[0]!);
    }
    if (now.length === 0) attachments.delete(route);
    else attachments.set(route, now);
  }

  #publishEndpoints(key: string): void {
    const service = this.#caches.service(key);
    const slices = this.#caches.slices(key);
    const ports = (service?.spec?.ports ?? []).filter((p) => p.protocol === 'TCP');
    const value = Object.fromEntries(
      ports.map(({ name, port = 0 }) => [
        port,
        upstreamsOf({ service: { port: name ? { name } : { number: port } } }, service, slices),
      ]),
    );
    this.#config.publish(`Service ${key}`, service ? [{ key: serviceKey(key), value }] : []);
  }
}
