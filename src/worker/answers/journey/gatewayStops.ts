import type { GatewayProxyActor } from '../../../engine/addons/gateway/proxy/GatewayProxyActor.ts';
import type { CompiledRule } from '../../../engine/addons/gateway/rules/compileRules.ts';
import type { RoutingExplanation } from '../../../engine/addons/gateway/rules/explainRouting.ts';
import { explainRouting } from '../../../engine/addons/gateway/rules/explainRouting.ts';
import { routedRequest } from '../../../engine/addons/gateway/rules/matching.ts';
import type { ProxyConfig } from '../../../engine/addons/gateway/rules/ProxyConfig.ts';
import type { Gateway, HTTPRoute } from '../../../engine/api/gateway/fields.ts';
import type {
  GatewayChoice,
  HttpRequestLine,
  HttpResponse,
} from '../../../engine/network/sockets/PodServers.ts';
import { rowKey } from '../../../protocol/gateways.ts';
import type { Loser, Stop, StopCode } from '../../../protocol/journey.ts';
import { parseKey } from '../../../protocol/keys.ts';
import type { FieldPath } from '../../../protocol/problems.ts';
import { changesText, percentOf, testsOf } from '../gateway/clauses.ts';
import type { Parties, Server } from './Parties.ts';

const LOSERS_MAX = 16;

/** The engine names routes and Services without their kind: `shop/api`. */
const nameOf = (key: string): string => parseKey(key).name;

/** A request that a Gateway has answered, and what it sent to a backend for it. */
interface Exchange {
  readonly request: HttpRequestLine;
  readonly response: HttpResponse;
  readonly onward: HttpRequestLine | undefined;
}

/** Returns the stop of a connection that a Gateway did not accept. */
export function closedStop(at: string, why: 'noPort' | 'noPod' | 'closed', port: number): Stop {
  const field = { object: at, path: ['spec', 'listeners'] };
  return { code: `gateway.${why}`, at, params: { name: nameOf(at), port }, field, last: true };
}

/** Returns the best match of each rule that did not take the request. */
function losersOf({ candidates }: RoutingExplanation, winner: string): readonly Loser[] {
  const losers = new Map<string, Loser>();
  const sorted = candidates.toSorted(
    (a, b) => Number(a.mismatch?.part === 'host') - Number(b.mismatch?.part === 'host'),
  );
  for (const { candidate, mismatch, lostBy } of sorted) {
    const at = rowKey(`HTTPRoute/${candidate.route}`, candidate.rule);
    const why = mismatch ? (`no.${mismatch.part}` as const) : lostBy && (`by.${lostBy}` as const);
    if (!why || at === winner || losers.get(at)?.why.startsWith('by.')) continue;
    const params = { name: nameOf(candidate.route), rule: candidate.rule + 1 };
    if (lostBy || !losers.has(at)) losers.set(at, { at, why, params });
  }
  return [...losers.values()].slice(0, LOSERS_MAX);
}

/** Reads the stops of a request in a Gateway from the choices that its proxy has made. */
export class GatewayStops {
  readonly #parties: Parties;
  readonly #key: string;
  readonly #port: number;
  readonly #config: ProxyConfig | undefined;

  constructor(parties: Parties, { gateway = '', key, port }: Server) {
    const node = parties.objects.get(key)?.spec?.nodeName;
    const actor = parties.cluster.sim.find(`${node}/gateway-proxy`) as
      | GatewayProxyActor
      | undefined;
    this.#parties = parties;
    this.#key = gateway;
    this.#port = port;
    this.#config = actor?.proxy.config;
  }

  /** Moves the stop of a handshake to the Gateway, with the field of the listener that has answered. */
  handshake(stop: Stop): Stop {
    const host = String(stop.params['host']);
    const { name } = this.#config?.listenerFor(this.#gateway, this.#port, host) ?? {};
    return {
      ...stop,
      ...this.#listenerPlace(name, stop.code === 'tls.plain' ? 'protocol' : 'tls'),
      at: this.#key,
    };
  }

  /** Returns the stops from the listener to the Service. */
  read(x: Exchange): readonly Stop[] {
    const { choice, status } = x.response;
    const { host, path } = routedRequest(x.request);
    const params = { name: nameOf(this.#key), port: this.#port, host, path, status };
    if (!choice || !this.#config)
      return [{ code: 'gateway.needsTls', at: this.#key, params, last: true }];
    const why = explainRouting(this.#config, choice.gateway, this.#port, x.request);
    const losers = why.listeners.flatMap(({ name, lost }): Loser[] =>
      lost ? [{ at: rowKey(this.#key, name), why: `listener.${lost}`, params: { name } }] : [],
    );
    const { listener = '' } = choice;
    const first = { ...this.#listenerPlace(choice.listener), params: { ...params, listener } };
    if (!listener) return [{ ...first, code: 'gateway.noListener', losers, last: true }];
    if (!choice.route && status === 421)
      return [{ ...first, code: 'gateway.misdirected', last: true }];
    const taken: Stop = { ...first, code: 'gateway.listener', losers };
    if (choice.route) return [taken, ...this.#inRule(x, choice, why)];
    return [taken, { ...first, code: 'gateway.noRule', losers: losersOf(why, ''), last: true }];
  }

  /** Returns the stop of a Pod that has not answered within the limit of a rule. */
  late(silent: Stop, { route, rule = 0 }: GatewayChoice): Stop {
    const limit = `${(this.#rule(route, rule)?.timeoutUs ?? 0) / 1e6}s`;
    const field = { object: `HTTPRoute/${route}`, path: ['spec', 'rules', rule, 'timeouts'] };
    return { ...silent, code: 'pod.late', params: { ...silent.params, limit }, field };
  }

  get #gateway(): string {
    return parseKey(this.#key).fullName;
  }

  #rule(route = '', index: number): CompiledRule | undefined {
    return this.#config?.rules(route)?.[index];
  }

  #listenerPlace(name: string | undefined, ...more: FieldPath): Pick<Stop, 'at' | 'field'> {
    const gateway = this.#parties.objects.get(this.#key) as Gateway | undefined;
    const i = gateway?.spec.listeners.findIndex((l) => l.name === name) ?? -1;
    const path = ['spec', 'listeners', ...(i < 0 ? [] : [i, ...more])];
    return { at: i < 0 ? this.#key : rowKey(this.#key, name!), field: { object: this.#key, path } };
  }

  #inRule(x: Exchange, choice: GatewayChoice, why: RoutingExplanation): readonly Stop[] {
    const { route = '', rule: index = 0, match = 0, backend: chosen } = choice;
    const object = `HTTPRoute/${route}`;
    const at = rowKey(object, index);
    const stop = (code: StopCode, path: FieldPath, more: Stop['params'] = {}): Stop => ({
      code,
      at,
      params: { name: nameOf(route), rule: index + 1, ...more },
      field: { object, path: ['spec', 'rules', index, ...path] },
    });
    const written = (this.#parties.objects.get(object) as HTTPRoute | undefined)?.spec.rules?.[
      index
    ];
    const tests = testsOf(written?.matches?.[match]).map((test) => test.value);
    const losers = losersOf(why, at);
    const code = losers.some((l) => l.why.startsWith('by.')) ? 'route.best' : 'route.rule';
    const stops: Stop[] = [
      { ...stop(code, ['matches', match], { tests: tests.join(', ') }), losers },
    ];
    const { backends = [], filters = [], failure } = this.#rule(route, index) ?? {};
    const backend = backends[chosen ?? -1];
    const ref = ['backendRefs', chosen ?? 0];
    const service = nameOf(choice.service ?? '');
    if (backend && backends.length > 1)
      stops.push(
        stop('route.split', ref, { service, percent: percentOf(backend.weight, backends) }),
      );
    const { status, headers } = x.response;
    if (!choice.endpoint && status < 400) {
      const location = headers?.['Location'] ?? '';
      return [...stops, stop('route.redirect', ['filters'], { status, location })];
    }
    const reason = (failure ?? backend?.failure)?.reason;
    if (!choice.endpoint && status === 500) {
      const known = reason === 'BackendNotFound' || reason === 'RefNotPermitted';
      const end = known ? reason : reason ? 'invalid' : 'noBackend';
      const params = { service, port: backend?.port ?? 0, reason: reason ?? '' };
      return [...stops, { ...stop(`route.${end}`, ref, params), last: true }];
    }
    const placed = [
      ...filters.map((filter, i) => ({ filter, path: ['filters', i] })),
      ...(backend?.filters ?? []).map((filter, i) => ({ filter, path: [...ref, 'filters', i] })),
    ];
    for (const { filter, path } of x.onward ? placed : []) {
      const { urlRewrite, requestHeaderModifier: changes } = filter;
      const target = `${x.onward!.headers['Host'] ?? ''}${x.onward!.path}`;
      if (urlRewrite) stops.push(stop('route.rewrite', path, { target }));
      if (changes) stops.push(stop('route.headers', path, { changes: changesText(changes) }));
    }
    return [...stops, this.#atService(choice, backend?.port ?? 0)];
  }

  #atService({ service = '', endpoint }: GatewayChoice, port: number): Stop {
    const at = `Service/${service}`;
    const count = Math.max(1, this.#config!.endpoints(service, port).length);
    const field = { object: at, path: ['spec', 'selector'] };
    const stop = { at, params: { name: nameOf(service), count }, field };
    return endpoint
      ? { ...stop, code: 'service.backend' }
      : { ...stop, code: 'service.backendEmpty', last: true };
  }
}
