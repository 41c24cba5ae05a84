import { OUTSIDE } from '../../../engine/network/path/Fabric.ts';
import { hasArrived } from '../../../engine/network/sockets/resend.ts';
import { controllerIP } from '../../../engine/operations/outsideHosts.ts';
import type { Stop, StopCode } from '../../../protocol/journey.ts';
import { gatewayBehind } from '../gateway/gatewayObjects.ts';
import type { Connection } from '../../simulated/connections.ts';
import { dialsFor, isAccepted, lastWord, requestOn } from '../../simulated/connections.ts';
import { endOf, isProxied, synOf } from '../path/requestPaths.ts';
import type { Call } from './calls.ts';
import { isHttp, replyOn, targetOf } from './calls.ts';
import { gateStop } from './gateStops.ts';
import { closedStop, GatewayStops } from './gatewayStops.ts';
import { ingressStops, ownAnswerStop, unservedStop } from './ingressStops.ts';
import type { Parties, Party, Server } from './Parties.ts';
import { proxySetting } from './proxySetting.ts';
import { aliasStop, headlessStop, translationOf } from './serviceStops.ts';
import { tlsStop } from './tlsStops.ts';
import { networkFault } from './networkFault.ts';

/** Limits a journey through proxies that call each other. */
const STOPS_MAX = 40;

/** A server that has accepted a request, and the connection on which it answers. */
export interface Served {
  readonly server: Server;
  readonly connection: Connection;
}

/** Follows a call through the proxies that pass it on, and collects its stops. */
export class StopReader {
  readonly stops: Stop[] = [];
  /** From the first server to the last. */
  readonly served: Served[] = [];
  readonly #parties: Parties;
  readonly #calls: readonly Call[];
  /** The host name that the first client asked for, if it is known. */
  readonly #host: string;

  constructor(parties: Parties, calls: readonly Call[], host: string) {
    this.#parties = parties;
    this.#calls = calls;
    this.#host = host;
  }

  /** Reads the call of the first client. */
  read(call: Call, client: Party): void {
    const code = call.queries.length > 0 ? 'caller.named' : 'caller.direct';
    if (call.machine !== OUTSIDE) this.#addCaller(code, call, client);
    this.#follow(call, client);
  }

  #addCaller(code: StopCode, call: Call, { key: at, name }: Party): void {
    const sent = call.connection?.sent;
    // nginx looks its upstreams up when it starts, so their names are in no packet of a request.
    const service = code === 'pod.passes' && sent && this.#parties.serviceAt(sent)?.service;
    const target = service ? `${service.metadata?.name}:${sent.dport}` : targetOf(call);
    const params = { name, target, ip: sent?.dst ?? '' };
    const field = code.startsWith('pod.') ? proxySetting(this.#parties, at, target) : undefined;
    this.stops.push({
      code: call.connection ? code : 'caller.asks',
      at,
      params,
      ...(field && { field }),
    });
  }

  /** Ends the journey at the stop of the client that could not send. */
  #failAtCaller(why: 'noName' | 'noDns' | 'noRoute'): void {
    const caller = this.stops.findLastIndex((s) => /^(?:caller|pod)\./.test(s.code));
    const [stop] = this.stops.splice(caller);
    this.stops.push({ ...stop!, code: `caller.${why}`, last: true });
  }

  /** Adds a stop if there is one. Returns whether the request goes on. */
  #add(stop: Stop | undefined): boolean {
    if (stop) this.stops.push(stop);
    return !stop?.last;
  }

  #follow(call: Call, client: Party): void {
    if (call.connection) this.#connect(call, call.connection, client);
    else this.#lookUp(call, client);
  }

  /** Handles a call that has no address. */
  #lookUp(call: Call, client: Party): void {
    const { flight } = call.queries.at(-1)!;
    const passage = { client, server: this.#parties.server(flight), toward: '' };
    const gate = gateStop(this.#parties, flight, 'egress', passage);
    if (gate?.last) this.stops.push({ ...gate, code: 'gate.dropsDns' });
    else if (!hasArrived(flight)) this.#failAtCaller('noDns');
    else if (call.waits) return;
    else if (this.#add(aliasStop(this.#parties, call)))
      this.#failAtCaller(call.lookups.length > 0 ? 'noName' : 'noDns');
  }

  /** Returns the connection that reached a server: in userspace, the last that kube-proxy dialled. */
  #carrier(c: Connection): Connection | undefined {
    if (!isProxied(c)) return c;
    const all = this.#calls.flatMap((call) => call.connection ?? []);
    return dialsFor(c, all, () => true).at(-1);
  }

  #connect(call: Call, c: Connection, client: Party): void {
    const parties = this.#parties;
    const carrier = this.#carrier(c);
    const flight = synOf(carrier ?? c);
    if (flight.hops.length === 0) return this.#miss(call, c);
    const server = parties.server(flight);
    if (server.ingresses) return this.#route(server, carrier ?? c);
    if (server.gateway) return this.#enter(client, server, c, carrier ?? c);
    const { dst, dport } = flight.hops.at(-1)?.packet ?? c.sent;
    const isSent = carrier && (dst !== c.sent.dst || dport !== c.sent.dport);
    const translation = translationOf(parties, c, isSent ? server : undefined);
    if (!isSent && !this.#add(this.#closedGateway(c, translation?.stop))) return;
    const service = translation?.stop ?? headlessStop(parties, call, server);
    const alias = aliasStop(parties, call);
    const toward = (alias ?? service)?.at ?? server.key;
    const sender = service && { sender: c.sent.src };
    const stops = [
      gateStop(parties, synOf(c), 'egress', { client, server, toward }),
      alias,
      service,
      gateStop(parties, flight, 'ingress', { client, server, toward: server.key }),
    ];
    if (!stops.every((stop) => this.#add(stop && { ...stop, ...sender }))) return;
    if (!service && server.key === '' && !isAccepted(c)) return this.#miss(call, c);
    this.#arrive({ server, connection: carrier ?? c }, { ...sender }, translation?.targetPort);
  }

  /** Handles an address that is neither a Service's nor a Pod's. */
  #miss(call: Call, c: Connection): void {
    const { dst, dport: port } = c.sent;
    const { cluster } = this.#parties;
    const gateway = this.#parties.gatewayAt(dst);
    if (gateway) return void this.stops.push(closedStop(gateway, 'noPort', port));
    const node = cluster.fabric.byNodeIP(dst);
    const isClosed = node && lastWord(c);
    if (!isClosed && call.waits && hasArrived(synOf(c))) return;
    const isWeb = isClosed && (port === 80 || port === 443) && !controllerIP(cluster);
    if (isWeb && !this.#add(unservedStop(this.#parties, this.#host))) return;
    const params = { name: '', node: node?.name ?? '', port, target: targetOf(call) };
    if (isClosed) this.stops.push({ code: 'node.closed', at: '', params, last: true });
    else if (call.machine === OUTSIDE)
      this.stops.push({ code: 'node.unreachable', at: '', params, last: true });
    else this.#failAtCaller('noRoute');
  }

  /** Returns the calls that a server made for a request. */
  #callsFor({ server, connection }: Served): readonly Call[] {
    const asked = connection.data[0]?.at ?? Infinity;
    const answered = lastWord(connection)?.at ?? Infinity;
    const { root } = connection;
    return this.#calls.filter(
      (c) =>
        (c.root === root || c.root === this.#calls[0]?.root) &&
        c.ip === server.ip &&
        c.at > asked &&
        c.at <= answered,
    );
  }

  /** Returns the call of a proxy: the one that was answered, or its first try. */
  #onward(served: Served): Call | undefined {
    const tries = this.#callsFor(served);
    const status = replyOn(tries.at(-1)?.connection)?.response.status ?? 500;
    return status < 500 ? tries.at(-1) : tries[0];
  }

  #route(server: Server, connection: Connection): void {
    if (!this.#add(tlsStop(this.#parties, server, connection))) return;
    const request = requestOn(connection);
    const onward = this.#onward({ server, connection });
    if (!request || (!onward && !lastWord(connection))) return;
    this.served.push({ server, connection });
    const own = !onward && ownAnswerStop(this.#parties, request, replyOn(connection)?.response);
    if (own) return void this.stops.push(own);
    const stops = ingressStops(this.#parties, server.ingresses!, request, onward !== undefined);
    if (!stops.every((stop) => this.#add(stop)) || !onward) return;
    const { code, at } = stops.at(-1)!;
    if (code === 'service.alias') this.#toAlias(server, onward);
    else if (onward.connection) this.#toBackend(server, onward.connection, at);
  }

  /** Follows the controller to the target of an ExternalName, which it calls as any client would. */
  #toAlias(controller: Server, call: Call): void {
    const [parties, c] = [this.#parties, call.connection];
    const isInside =
      c && (isAccepted(c) || parties.serviceAt(c.sent) || parties.server(synOf(c)).key);
    if (isInside) this.#follow(call, controller);
    else if (!call.waits)
      this.stops.push({ ...this.stops.pop()!, code: 'service.aliasOutside', last: true });
  }

  /** Returns the stop of a connection that the Service of a Gateway has not sent on. */
  #closedGateway({ sent }: Connection, atService: Stop | undefined): Stop | undefined {
    const gateway = gatewayBehind(this.#parties.serviceAt(sent)?.service ?? {});
    const why = atService?.code === 'service.noPort' ? 'noPort' : 'noPod';
    return gateway ? closedStop(gateway, why, sent.dport) : undefined;
  }

  /** Follows a connection into a Gateway. Its Service and its Pod are no stops of their own. */
  #enter(client: Party, server: Server, sent: Connection, c: Connection): void {
    const at = server.gateway!;
    const passage = { client, server: { ...server, key: at }, toward: at };
    const gates = [
      gateStop(this.#parties, synOf(sent), 'egress', passage),
      gateStop(this.#parties, synOf(c), 'ingress', passage),
    ];
    if (!gates.every((stop) => this.#add(stop))) return;
    const end = endOf(c, synOf(c));
    if (end !== 'accepted')
      return void this.stops.push(
        closedStop(at, end === 'refused' ? 'closed' : 'noPod', server.port),
      );
    const stops = new GatewayStops(this.#parties, server);
    const tls = tlsStop(this.#parties, server, c);
    const [request, response] = [requestOn(c), replyOn(c)?.response];
    if (!this.#add(tls && stops.handshake(tls)) || !request || !response) return;
    const served = { server, connection: c };
    this.served.push(served);
    const onward = response.choice?.endpoint ? this.#onward(served)?.connection : undefined;
    const inside = stops.read({ request, response, onward: requestOn(onward) });
    if (!inside.every((stop) => this.#add(stop)) || !onward) return;
    this.#toBackend({ ...server, key: at }, onward, inside.at(-1)!.at);
    if (response.status === 504 && /^pod\.(?:silent|closes)$/.test(this.stops.at(-1)!.code))
      this.stops.push(stops.late(this.stops.pop()!, response.choice!));
  }

  /** Follows the connection of a proxy that calls a Pod of a Service by itself. */
  #toBackend(client: Party, connection: Connection, service: string): void {
    const flight = synOf(connection);
    const server = this.#parties.server(flight);
    const passage = { client, server, toward: server.key };
    for (const direction of ['egress', 'ingress'] as const)
      if (!this.#add(gateStop(this.#parties, flight, direction, passage))) return;
    this.#arrive({ server, connection }, {}, { object: service, path: ['spec', 'ports'] });
  }

  /** Follows each call of a stand-in, or only the one that has failed. Returns whether it has followed any. */
  #followStandIn(served: Served, more: Pick<Stop, 'sender'>): boolean {
    const all = this.#callsFor(served);
    // After a request that was cut off, a stand-in greets the same host. That is one call.
    const firstTries = all.filter((call, i) => i === 0 || targetOf(call) !== targetOf(all[i - 1]!));
    const calls = replyOn(served.connection)?.response.status === 502 ? all.slice(-1) : firstTries;
    const [first, depth] = [this.stops.length, this.served.length];
    for (const call of calls) {
      if (this.stops.length >= STOPS_MAX || this.stops.at(-1)?.last) break;
      this.#addCaller('pod.calls', call, served.server);
      this.stops.push({ ...this.stops.pop()!, ...more });
      this.#follow(call, served.server);
    }
    // It writes its own answer.
    this.served.length = depth;
    return this.stops.length > first;
  }

  #arrive(served: Served, more: Pick<Stop, 'sender'>, targetPort: Stop['field']): void {
    const { server, connection: c } = served;
    const stop = { ...more, at: server.key, params: { name: server.name, port: server.port } };
    const end = endOf(c, synOf(c));
    if (end === 'refused') {
      if (c.syns.at(-1)!.at < (server.readyAt ?? 0))
        return void this.stops.push({ ...stop, code: 'pod.starting', last: true });
      if (server.isDraining)
        return void this.stops.push({ ...stop, code: 'pod.draining', last: true });
      const code = server.loopback ? 'pod.loopback' : 'pod.refuses';
      const field = !server.loopback && targetPort && { field: targetPort };
      return void this.stops.push({ ...stop, ...field, code, last: true });
    }
    const fault = networkFault(c, synOf(c));
    if (fault) {
      const params = { ...stop.params, node: fault.node };
      return void this.stops.push({ ...stop, params, code: fault.code, last: true });
    }
    if (end !== 'accepted') return void this.stops.push({ ...stop, code: 'pod.gone', last: true });
    if (!isAccepted(c) || !this.#add(tlsStop(this.#parties, server, c))) return;
    this.served.push(served);
    if (server.isStandIn && this.#followStandIn(served, more)) return;
    const onward =
      !server.isStandIn && this.stops.length < STOPS_MAX ? this.#onward(served) : undefined;
    if (onward) {
      this.#addCaller(onward.queries.length > 0 ? 'pod.resolves' : 'pod.passes', onward, server);
      this.stops.push({ ...this.stops.pop()!, ...more });
      return this.#follow(onward, server);
    }
    const response = replyOn(c)?.response;
    const waits = this.#calls.some((call) => call.connection === c && call.waits);
    const assumed = server.isAssumed ? 'Assumed' : '';
    if (!isHttp(c)) this.stops.push({ ...stop, code: `pod.accepts${assumed}` });
    else if (response?.status)
      this.stops.push({
        ...stop,
        code: `pod.answers${assumed}`,
        params: { ...stop.params, status: response.status },
      });
    else if (response || !server.speaksHttp) this.stops.push({ ...stop, code: 'pod.notHttp' });
    else if (lastWord(c)) this.stops.push({ ...stop, code: 'pod.closes', last: true });
    else if (!waits) this.stops.push({ ...stop, code: 'pod.silent', last: true });
  }
}
