import type { Secret } from '../../api/core/secret/fields.ts';
import type { Service } from '../../api/core/service/fields.ts';
import type { EndpointSlice } from '../../api/discovery/endpointslice/fields.ts';
import type { Ingress } from '../../api/networking/ingress/fields.ts';
import type { IngressClass } from '../../api/networking/ingressclass/fields.ts';
import type { EventRecorder } from '../../client/EventRecorder.ts';
import type { Informer } from '../../client/Informer.ts';
import { NGINX_PLAIN_HTTP, nginxPage } from '../../network/sockets/nginxPage.ts';
import type { Finished } from '../../network/client/NetClients.ts';
import { KernelActor } from '../../network/kernel/KernelActor.ts';
import type { HttpArrived } from '../../network/sockets/messages.ts';
import type { HttpResponse } from '../../network/sockets/PodServers.ts';
import { isClientHello, NO_HANDSHAKE, serverHello } from '../../network/tls/handshake.ts';
import type { Actor, Part } from '../../sim/Actor.ts';
import { PMap } from '../../sim/PMap.ts';
import type { StepsOf } from '../../sim/Steps.ts';
import { MS, SECOND } from '../../sim/time.ts';
import { httpsRedirect } from './httpsRedirect.ts';
import type { IngressCertificates } from './IngressCertificates.ts';
import type { Route } from './routeOf.ts';
import { routeOf } from './routeOf.ts';
import type { Upstream } from './upstreams.ts';
import { servicesOf, upstreamsOf } from './upstreams.ts';
import { proxyRequest } from '../../network/client/proxyRequest.ts';
import {
  annotationField,
  BODY_SIZE,
  classNameOf,
  ignoredSettings,
  NGINX_CONTROLLER,
} from '../../api/networking/ingress/nginxAnnotations.ts';
import type { OwnContainer } from '../../startup/OwnContainer.ts';
import { flagIn } from '../../startup/OwnContainer.ts';
import { CLUSTER_DNS, CLUSTER_DOMAIN } from '../../api/kubeletDefaults.ts';
import type { ConfigMap } from '../../api/core/configmap/fields.ts';
import { excessOf } from '../../network/sockets/nginxBodyLimit.ts';
import type { RequestFailure } from '../../network/sockets/RequestFailure.ts';
import { answerReview } from './answerReview.ts';
import { bodyLimit } from './bodyLimit.ts';

/** Resolves the name of an ExternalName backend. */
const RESOLVER = {
  nameservers: [CLUSTER_DNS],
  search: [`svc.${CLUSTER_DOMAIN}`, CLUSTER_DOMAIN],
  ndots: 3,
  hosts: {},
};

/** Least time between two configurations (sync-rate-limit 0.3 a second), and nginx's reload. */
const SYNC_US = Math.round(SECOND / 0.3);
const RELOAD_US = 100 * MS;

/** nginx's workers read the controller's endpoints this often. Models: balancer.lua */
const POLL_US = SECOND;

/** nginx proxy_connect_timeout, proxy_read_timeout, and attempts of proxy_next_upstream. */
const CONNECT_US = 5 * SECOND;
const READ_US = 60 * SECOND;
const TRIES = 3;
/** The first request with a body waits so long for the list of ConfigMaps. */
const LIST_US = 100 * MS;

const HSTS = { 'Strict-Transport-Security': 'max-age=31536000; includeSubDomains' };

/** Index of slices by their Service. */
export const OF_SERVICE = 'service';

/** Dependencies of the controller. */
export interface IngressOptions {
  /** Starts after the classes have synced. */
  readonly ingresses: Informer<Ingress>;
  readonly classes: Informer<IngressClass>;
  readonly services: Informer<Service>;
  readonly slices: Informer<EndpointSlice>;
  readonly secrets: Informer<Secret>;
  /** Starts at the first request with a body, because no other setting in them is modelled. */
  readonly configMaps: Informer<ConfigMap>;
  readonly certificates: IngressCertificates;
  readonly events: EventRecorder;
  readonly container: OwnContainer;
}

/** A Service with its endpoints at the time of a sync. */
interface Backend {
  readonly service: Service | undefined;
  readonly slices: readonly EndpointSlice[];
}

/** By `namespace/name`. */
type Backends = Readonly<Record<string, Backend>>;

/** A request on its way through the controller. */
interface Proxied {
  readonly arrived: HttpArrived;
  /** Endpoints that are still to be tried. */
  readonly rest: readonly Upstream[];
}

declare module '../../sim/Steps.ts' {
  interface Steps extends StepsOf<'ingress', IngressController> {}
}

/**
 * The controller and its nginx in one Pod: accepts requests, chooses a backend by host and path,
 * and forwards to one of its Pods over a connection of its own.
 * Models: kubernetes/ingress-nginx 1.14
 */
export class IngressController implements Part {
  readonly state = {
    /** Ingresses as nginx is configured now, the oldest first. */
    configured: [] as readonly Ingress[],
    /** The endpoints that nginx knows. An older snapshot has none until its next sync. */
    backends: {} as Backends,
    syncDue: false,
    syncedAt: -SYNC_US,
    /** Round-robin position, by backend. */
    turns: new PMap<string, number>(),
  };
  readonly handlers = {
    sync: () => this.#sync(),
    poll: (backends: Backends) => void (this.state.backends = backends),
    request: (a: HttpArrived) => this.#request(a),
    route: (a: HttpArrived) => this.#route(a),
    review: (a: HttpArrived) => this.#respond(a, answerReview(a.body ?? '', this)),
    upstream: (d: Finished<Proxied>) => this.#answered(d),
  };
  readonly #actor: Actor;
  readonly #o: IngressOptions;

  constructor(actor: Actor, options: IngressOptions) {
    this.#actor = actor;
    this.#o = options;
    actor.addPart('ingress', this);
    const { ingresses, classes, secrets, services, slices, certificates } = options;
    const ask = (): void => this.#ask();
    ingresses.onEvent({
      add: (i) => this.#seen(i),
      update: (old, i) => {
        if (settingsOf(old) !== settingsOf(i)) this.#seen(i);
      },
      delete: ask,
    });
    classes.onEvent({ add: ask, update: ask, delete: ask });
    const changed = ({ metadata }: Secret): void => {
      if (certificates.used(this.own()).has(`${metadata?.namespace}/${metadata?.name}`)) ask();
    };
    secrets.onEvent({ add: changed, update: changed, delete: changed });
    const backendChanged = ({ metadata: m }: Service | EndpointSlice): void => {
      const key = `${m?.namespace}/${m?.labels?.['kubernetes.io/service-name'] ?? m?.name}`;
      if (servicesOf(this.state.configured).includes(key)) ask();
    };
    const ofBackends = { add: backendChanged, update: backendChanged, delete: backendChanged };
    services.onEvent(ofBackends);
    slices.onEvent(ofBackends);
    classes.onSynced(() => ingresses.start());
  }

  onStart(): void {
    const s = this.state;
    s.configured = [];
    s.backends = {};
    s.syncDue = false;
    s.syncedAt = this.#actor.now - SYNC_US;
    s.turns.clear();
  }

  /** Returns the Ingresses of its classes, oldest first; the older one wins a conflict. */
  own(): readonly Ingress[] {
    const created = (i: Ingress): string => i.metadata?.creationTimestamp ?? '';
    return this.#o.ingresses
      .list()
      .filter((i) => this.serves(i))
      .toSorted((x, y) => (created(x) < created(y) ? -1 : created(x) > created(y) ? 1 : 0));
  }

  /** Returns whether an Ingress has one of its classes. */
  serves(ingress: Ingress): boolean {
    const name = classNameOf(ingress);
    if (name === undefined)
      return flagIn(this.#o.container, 'watch-ingress-without-class') === 'true';
    return this.#o.classes.get(name)?.spec?.controller === NGINX_CONTROLLER;
  }

  #seen(i: Ingress): void {
    if (this.serves(i)) {
      const { name = '', namespace = '', uid = '', resourceVersion = '' } = i.metadata ?? {};
      const type = { kind: 'Ingress', apiVersion: 'networking.k8s.io/v1' };
      const about = { ...type, namespace, name, uid, resourceVersion };
      const message = 'Scheduled for sync';
      this.#o.events.record({ about, type: 'Normal', reason: 'Sync', message });
      this.#o.certificates.prepare([i]);
      const ignored = ignoredSettings(i).join(', ');
      const warning = { reason: 'NotModelled', message: `not modelled: ${ignored}` };
      if (ignored !== '') this.#o.events.record({ about, type: 'Warning', ...warning });
    }
    this.#ask();
  }

  #ask(): void {
    const s = this.state;
    if (s.syncDue) return;
    s.syncDue = true;
    const at = Math.max(this.#actor.now, s.syncedAt + SYNC_US) + RELOAD_US;
    this.#actor.at(at, 'ingress.sync', undefined);
  }

  #sync(): void {
    this.state.syncDue = false;
    this.state.syncedAt = this.#actor.now;
    const old = this.state.configured;
    const configured = (this.state.configured = this.own());
    this.#o.certificates.sync(configured);
    const backends = Object.fromEntries(
      servicesOf(configured).map((key) => [key, this.#backend(key)]),
    );
    // A reload starts new workers, which read the endpoints at once.
    if (old.map(settingsOf).join() !== configured.map(settingsOf).join())
      this.state.backends = backends;
    else this.#actor.after(POLL_US - (this.#actor.now % POLL_US), 'ingress.poll', backends);
  }

  #backend(key: string): Backend {
    return {
      service: this.#o.services.get(key),
      slices: [...this.#o.slices.byIndex(OF_SERVICE, key)],
    };
  }

  /** Returns the most bytes in a request to an Ingress (`namespace/name`), or 0 for any number. It is unknown before the first body. */
  bodyLimitOf(ingress: string): number | undefined {
    const { configMaps, container } = this.#o;
    if (flagIn(container, 'configmap') && !configMaps.state.running) return undefined;
    return bodyLimit(
      this.#configured(ingress),
      configMaps.get(flagIn(container, 'configmap') ?? ''),
    );
  }

  #request(a: HttpArrived): void {
    const { configMaps, container } = this.#o;
    if (!a.body || configMaps.synced || !flagIn(container, 'configmap')) return this.#route(a);
    configMaps.start();
    this.#actor.after(LIST_US, 'ingress.route', a);
  }

  #route(a: HttpArrived): void {
    const { certificates } = this.#o;
    if ((a.packet.dport === 443) !== (a.tls === true))
      return this.#respond(a, a.tls ? NO_HANDSHAKE : NGINX_PLAIN_HTTP);
    if (isClientHello(a)) return this.#respond(a, serverHello(certificates.served(a.serverName)));
    const host = a.headers['Host'] ?? '';
    const route = routeOf(this.state.configured, host, a.path);
    const name = host.toLowerCase().replace(/:\d+$/, '');
    const excess = route && a.body && excessOf(a.body, this.bodyLimitOf(route.ingress) ?? 0);
    if (excess) {
      const place = { object: `Ingress/${route.ingress}`, field: annotationField(BODY_SIZE) };
      return this.#refuse(a, 413, { is: 'ingressBodyLimit', ...place, ...excess });
    }
    const page = { host: name, port: a.packet.dport, path: a.path };
    const hasTls = certificates.hostOf(name) !== undefined;
    const redirect = httpsRedirect(a, route && this.#configured(route.ingress), hasTls);
    if (redirect) return this.#respond(a, redirect);
    const { fabric } = this.#actor.sim.actor(a.client.kernel) as KernelActor;
    if (!route) {
      if (a.path === '/healthz' && !this.#hasServer(name))
        return this.#respond(a, { status: 200, server: 'nginx', body: '' });
      for (const l of fabric.listeners) l.unrouted?.(a.client, host, a.path);
      return this.#refuse(a, 404, { is: 'noRule', ...page });
    }
    const service = `${route.namespace}/${route.backend.service?.name}`;
    const rewritten = route.rewritten === undefined ? undefined : page;
    for (const l of fabric.listeners)
      l.routed?.(a.client, { ingress: route.ingress, service, rewritten });
    const upstreams = this.#inTurn(route);
    if (upstreams.length === 0) {
      const place = { object: `Ingress/${route.ingress}`, field: ['spec', 'rules'] };
      return this.#refuse(a, 503, { is: 'noBackend', ...place, service });
    }
    const arrived = { ...a, path: route.rewritten ?? a.path };
    return this.#forward({ arrived, rest: upstreams.slice(0, TRIES) });
  }

  /** Other hosts get the default server, which has a health check for load balancers. */
  #hasServer(name: string): boolean {
    return this.state.configured.some(({ spec }) => spec?.rules?.some((r) => r.host === name));
  }

  #configured(key: string): Ingress | undefined {
    return this.state.configured.find(({ metadata: m }) => `${m?.namespace}/${m?.name}` === key);
  }

  /** Endpoints of a backend, beginning with the one whose turn it is: round robin. */
  #inTurn({ namespace, backend }: Route): readonly Upstream[] {
    const key = `${namespace}/${backend.service?.name ?? ''}`;
    const { service, slices } = this.state.backends[key] ?? this.#backend(key);
    const all = upstreamsOf(backend, service, slices);
    const turn = this.state.turns.get(key) ?? 0;
    this.state.turns.set(key, turn + 1);
    const first = turn % Math.max(1, all.length);
    return [...all.slice(first), ...all.slice(0, first)];
  }

  /** Opens a connection to an endpoint, from the controller's own Pod. */
  #forward(p: Proxied): void {
    const { machine, sim, id } = this.#actor;
    const kernel = sim.find(`${machine}/kernel`);
    const { packet, to, headers, tls } = p.arrived;
    const { ip, port } = p.rest[0]!;
    if (!(kernel instanceof KernelActor)) return;
    const own = packet.dst.startsWith('127.') ? this.#o.container.ip : packet.dst;
    const source = { from: to === 'host' ? 'host' : 'pod', machine, ip: own } as const;
    const forwarded = {
      'X-Forwarded-For': packet.src,
      'X-Forwarded-Host': headers['Host'] ?? '',
      'X-Forwarded-Proto': tls ? 'https' : 'http',
    };
    const target = {
      ...p.arrived,
      host: ip,
      port,
      tls: false,
      headers: { ...headers, ...forwarded },
    };
    kernel.clients.begin({
      request: { ...proxyRequest(target, CONNECT_US, READ_US), relays: true },
      source,
      resolver: RESOLVER,
      then: { actor: id, what: 'ingress.upstream', data: p },
    });
  }

  /** Sends the response, or tries the next Pod when this one did not respond. */
  #answered({ data, finding }: Finished<Proxied>): void {
    const { arrived, rest } = data;
    const { outcome, response, failure } = finding;
    // nginx does not repeat a request that may already have changed something.
    const mayRepeat =
      finding.connectedUs === 0 || !/^(?:POST|PATCH|LOCK)$/.test(arrived.method ?? '');
    if (response) this.#respond(arrived, response);
    else if (outcome === 'not found')
      this.#respond(arrived, { ...unresolvedPage(rest[0]!.ip), failure });
    else if (rest.length > 1 && mayRepeat) this.#forward({ arrived, rest: rest.slice(1) });
    else this.#refuse(arrived, outcome === 'timeout' ? 504 : 502, failure!);
  }

  #refuse(a: HttpArrived, status: number, failure: RequestFailure): void {
    this.#respond(a, { ...nginxPage(status), failure });
  }

  #respond(a: HttpArrived, given: HttpResponse): void {
    const isSecure = a.tls && !isClientHello(a);
    const response = isSecure ? { ...given, headers: { ...given.headers, ...HSTS } } : given;
    const { sim, machine } = this.#actor;
    const kernel = sim.find(`${machine}/kernel`);
    if (kernel) sim.schedule(kernel, sim.now, 'sockets.respond', { ...a, response });
  }
}

/** Returns the response for an ExternalName that does not resolve. */
function unresolvedPage(name: string): HttpResponse {
  if (/\.svc\b|^[^.]*$/.test(name)) return nginxPage(503);
  return { ...nginxPage(503), body: `not modelled: the internet (${name})\n` };
}

function settingsOf({ metadata }: Ingress): string {
  return JSON.stringify([metadata?.uid, metadata?.generation, metadata?.annotations]);
}
